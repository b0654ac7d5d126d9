// Preloaded into a server: while the file $SLOW_WHILE exists, each sync takes longer, and appends a byte to that file.
// With SLOW_BY=bytes, the sync of a write-ahead log takes a microsecond for each new byte. Otherwise each sync takes $SLOW_BY ms.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static long new_bytes(int file)
{
    static long synced[1 << 16];
    char link[32], path[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    long length = readlink(link, path, sizeof path);
    if (file >= 1 << 16 || length < 4 || memcmp(path + length - 4, ".log", 4) != 0)
        return 0;
    long before = synced[file], end = synced[file] = lseek(file, 0, SEEK_CUR);
    return end >= before ? end - before : end;
}

static int slowly(long call, int file)
{
    long microseconds = strcmp(getenv("SLOW_BY"), "bytes") == 0 ? new_bytes(file) : atol(getenv("SLOW_BY")) * 1000;
    int count = open(getenv("SLOW_WHILE"), O_WRONLY | O_APPEND | O_CLOEXEC);
    if (count >= 0)
    {
        write(count, ".", 1);
        close(count);
        usleep(microseconds);
    }
    return syscall(call, file);
}

int fsync(int file) { return slowly(SYS_fsync, file); }

int fdatasync(int file) { return slowly(SYS_fdatasync, file); }
