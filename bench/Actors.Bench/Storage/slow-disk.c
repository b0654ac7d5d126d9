// Preloaded into a server: while the file $SLOW_WHILE exists, each sync takes longer, and appends a byte to that file.
// With SLOW_BY=bytes, the sync of a write-ahead log takes a microsecond for each new byte. Otherwise each sync takes 20 ms.
// With SLOW_BY=cloud, each sync and each random read of a table takes 1 ms, and the file is that of struct cloud.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

// Shared with the benchmark: whether the disk is slow, the delayed reads, those for requests to acceptors, and their threads' wait.
static struct cloud { _Atomic long is_slow, reads, request_reads, acceptor_ns; } *cloud;

__attribute__((constructor)) static void share(void)
{
    if (strcmp(getenv("SLOW_BY"), "cloud") != 0)
        return;
    int file = open(getenv("SLOW_WHILE"), O_RDWR);
    if ((cloud = mmap(NULL, sizeof *cloud, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0)) == MAP_FAILED)
        abort();
    close(file);
}

static long now_ns(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000000 + now.tv_nsec;
}

// Of RocksDB or PostgreSQL.
static int is_table(int file)
{
    char link[32], path[512] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    return readlink(link, path, sizeof path - 1) > 0 && (strstr(path, ".sst") || strstr(path, "/base/"));
}

// From the third adjacent read on, the system would have read ahead.
static void before_read(int file, off_t offset, size_t bytes)
{
    static __thread struct { off_t end; int adjacent; } scans[64];
    if (!cloud || !cloud->is_slow)
        return;
    int adjacent = scans[file & 63].adjacent = scans[file & 63].end == offset ? scans[file & 63].adjacent + 1 : 0;
    scans[file & 63].end = offset + bytes;
    if (adjacent >= 2 || !is_table(file))
        return;
    char thread[16];
    prctl(PR_GET_NAME, thread);
    int is_acceptor = strncmp(thread, "acceptor", 8) == 0;
    long began = now_ns();
    usleep(1000);
    cloud->reads++;
    cloud->request_reads += is_acceptor || strncmp(thread, "reader", 6) == 0;
    cloud->acceptor_ns += is_acceptor ? now_ns() - began : 0;
}

ssize_t pread(int file, void *buffer, size_t bytes, off_t offset)
{
    before_read(file, offset, bytes);
    return syscall(SYS_pread64, file, buffer, bytes, offset);
}

ssize_t pread64(int file, void *buffer, size_t bytes, off64_t offset) { return pread(file, buffer, bytes, offset); }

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
    if (cloud)
    {
        if (cloud->is_slow)
            usleep(1000);
        return syscall(call, file);
    }
    long microseconds = strcmp(getenv("SLOW_BY"), "bytes") == 0 ? new_bytes(file) : 20 * 1000;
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
