# The server for the lab's clients. A request is one line: a directory on a mount, a file name and a record, separated by tabs.
# It appends the record, and replies "ok" only after fsync(2). Without a record, it replies with all stored records.
use strict;
use warnings;
use Fcntl;
use IO::Handle;
use IO::Socket::IP;

# By default, the address "::" is refused on a host that has only IPv4 addresses (AI_ADDRCONFIG).
my %address = (LocalHost => $ARGV[0], LocalPort => $ARGV[1], GetAddrInfoFlags => 0);
my $server = IO::Socket::IP->new(%address, V6Only => 0, Listen => 64, ReuseAddr => 1) or die $@;
STDOUT->autoflush;
print 'Listening on port ', $server->sockport, "\n";
$SIG{CHLD} = 'IGNORE';
while (1) {
  my $client = $server->accept or next;
  next if fork;
  while (my $line = <$client>) {
    chomp $line;
    my ($mount, $name, $record) = split /\t/, $line;
    last if (stat $mount)[0] == (stat '/')[0];
    # The file is closed after each request, so that the cluster can unmount the filesystem.
    if (defined $record) {
      # With root_squash the file belongs to nobody, and fs.protected_regular refuses O_CREAT for it in a sticky directory.
      sysopen my $file, "$mount/$name", O_WRONLY | O_APPEND | (-e "$mount/$name" ? 0 : O_CREAT) or last;
      my $text = "\n$record\n";
      last unless (syswrite($file, $text) // 0) == length $text and $file->sync and close $file;
      print $client "ok\n";
    } else {
      open my $file, '<', "$mount/$name" or last;
      print $client join(' ', grep { /^\d+$/ } map { s/\n//r } <$file>), "\n";
    }
  }
  exit;
}
