// Preloaded into a server: while the file $SLOW_WHILE exists, each sync takes 20 ms longer, and appends a byte to that file.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int slowly(long call, int file)
{
    int count = open(getenv("SLOW_WHILE"), O_WRONLY | O_APPEND | O_CLOEXEC);
    if (count >= 0)
    {
        write(count, ".", 1);
        close(count);
        usleep(20 * 1000);
    }
    return syscall(call, file);
}

int fsync(int file) { return slowly(SYS_fsync, file); }

int fdatasync(int file) { return slowly(SYS_fdatasync, file); }
