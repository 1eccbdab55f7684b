#!/usr/bin/python3 -IS
"""Runs the real pcs, but loads it once per host: loading takes a second, and most calls a fraction of that.

The first call starts a server, which ends with the lab's process namespace. It forks for each call, and the child gets the
caller's streams, arguments, environment, working directory and umask.
"""
import marshal
import os
import socket
import sys

ADDRESS = "/run/preloaded-pcs"


def serve(listener):
    os.setsid()
    os.dup2(listener.fileno(), 0)
    for stream in (1, 2):
        os.dup2(os.open(os.devnull, os.O_WRONLY), stream)
    os.closerange(3, 1024)
    listener = socket.socket(fileno=0)
    import site

    site.main()
    from pcs import app

    while True:
        with listener.accept()[0] as caller:
            message, streams, _, _ = socket.recv_fds(caller, 1 << 18, 3)
            if (child := os.fork()) == 0:
                run(app, streams, *marshal.loads(message))
            for stream in streams:
                os.close(stream)
            caller.send(b"%d" % os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))


def run(app, streams, words, environment, folder, umask):
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    os.umask(umask)
    code = 0
    try:
        app.main(words)
    except SystemExit as end:
        code = end.code or 0
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(code)


def main():
    if not os.path.exists(ADDRESS):
        with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
            listener.bind(ADDRESS)
            listener.listen()
            if os.fork() == 0:
                serve(listener)
    server = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    server.connect(ADDRESS)
    socket.send_fds(server, [marshal.dumps((sys.argv[1:], dict(os.environ), os.getcwd(), os.umask(0)))], [0, 1, 2])
    sys.exit(int(server.recv(8)))


main()
