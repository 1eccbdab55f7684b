# filesystem_resources: prints the id and the directory of each Filesystem resource, except for bind mounts.
filesystem_resources() {
  cibadmin --query --scope resources | awk '
    function attribute(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }
    /<primitive / { id = attribute("type") == "Filesystem" ? attribute("id") : ""; split("", values) }
    /<nvpair / { values[attribute("name")] = attribute("value") }
    /<\/primitive>/ && id != "" && values["fstype"] != "none" { print id, values["directory"] }'
}

while read -r id directory; do
  # Network filesystems recover with their server.
  findmnt -n -M "$directory" -t xfs,ext2,ext3,ext4,btrfs,gfs2,ocfs2 >/dev/null || continue
  error=$(filesystem_error "$directory")
  [ -n "$error" ] || continue
  echo "<3>$directory has failed: $error. Pacemaker will recover $id."
  crm_resource --fail --resource "$id" --node "$(crm_node --name)"
done < <(filesystem_resources)
