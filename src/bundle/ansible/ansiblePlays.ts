/** The Ansible plays that copy the bundle to the hosts as one archive, without the vault. */
export const COPY_PLAYS = `- name: Pack the bundle
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Create a temporary file for the archive
      ansible.builtin.tempfile:
        suffix: .tar
      register: quorate_archive
      changed_when: false

    # ansible.builtin has no module that creates archives.
    - name: Archive all files  # noqa: command-instead-of-module
      ansible.builtin.command:
        argv:
          - tar
          - --exclude=./ansible/group_vars/quorate
          - --directory={{ playbook_dir | dirname }}
          - --create
          - --file={{ quorate_archive.path }}
          - .
      changed_when: false

- name: Copy the bundle
  hosts: quorate
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Create the bundle directory
      ansible.builtin.file:
        path: "{{ quorate_folder }}"
        state: directory
        owner: root
        group: root
        mode: "0700"

    - name: Extract the archive
      ansible.builtin.unarchive:
        src: "{{ hostvars['localhost'].quorate_archive.path }}"
        dest: "{{ quorate_folder }}"
        owner: root
        group: root

- name: Clean up
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Remove the temporary archive
      ansible.builtin.file:
        path: "{{ quorate_archive.path }}"
        state: absent
      changed_when: false`;

/** The Ansible tasks for secrets. User-supplied secrets come from the vault. Generated ones are created on one host and copied to the others. */
export const SECRET_TASKS = `    - name: Check that the vault contains all user-supplied secrets
      ansible.builtin.assert:
        that:
          - quorate_vault is defined
          - quorate_vault[item.name] is defined
          - "'CHANGE_ME_' not in quorate_vault[item.name]"
        fail_msg: "{{ item.name }} is not in the vault: see vault.example.yml"
        quiet: true
      loop: "{{ quorate_given }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Create the secrets directory, readable only by root
      ansible.builtin.file:
        path: "{{ quorate_secrets_folder }}"
        state: directory
        owner: root
        group: root
        mode: "0700"

    - name: Install the user-supplied secrets
      ansible.builtin.copy:
        content: "{{ quorate_vault[item.name] }}\\n"
        dest: "{{ quorate_secrets_folder }}/{{ item.name }}"
        owner: root
        group: root
        mode: "0600"
      loop: "{{ quorate_given
        | selectattr('hosts', 'contains', inventory_hostname) | list }}"
      no_log: true

    - name: Generate each remaining secret on one host
      ansible.builtin.command:
        cmd: "bash {{ quorate_folder }}/runbook/05-secrets.sh"
      changed_when: true
      # The script fails on hosts that still need a copy. The last task reruns it.
      failed_when: false

    - name: Fetch the secrets generated on other hosts
      ansible.builtin.slurp:
        src: "{{ quorate_secrets_folder }}/{{ item.name }}"
      delegate_to: "{{ item.maker }}"
      loop: "{{ quorate_made
        | selectattr('hosts', 'contains', inventory_hostname)
        | rejectattr('maker', 'equalto', inventory_hostname) | list }}"
      register: quorate_fetched
      no_log: true

    - name: Install the fetched secrets
      ansible.builtin.shell:
        cmd: umask 077 && base64 -d >"$SECRET_FILE"
        stdin: "{{ item.content }}"
      environment:
        SECRET_FILE: "{{ quorate_secrets_folder }}/{{ item.item.name }}"
      loop: "{{ quorate_fetched.results }}"
      changed_when: true
      no_log: true

    - name: Run 05-secrets.sh
      ansible.builtin.command:
        cmd: "bash {{ quorate_folder }}/runbook/05-secrets.sh"
      changed_when: false`;

/** Stops the play with instructions until the script has been run manually. */
export function supervisedTasks(script: string): string {
  return `    - name: Check whether ${script} has been run with this bundle
      ansible.builtin.command:
        cmd: sha256sum --status --check {{ quorate_state_folder }}/${script}
        chdir: "{{ quorate_folder }}"
      register: quorate_ended
      changed_when: false
      failed_when: false

    - name: Verify that the script completed successfully
      ansible.builtin.assert:
        that:
          - inventory_hostname not in quorate_watched
            or quorate_ended.rc == 0
        fail_msg: >-
          The playbook does not run ${script}, because it powers off servers.
          Run bash {{ quorate_folder }}/runbook/${script} as root, on one host at a time ({{ quorate_watched | join(', ') }}), and monitor the result.
          Then run this playbook again.
        quiet: true`;
}
