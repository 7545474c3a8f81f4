/*
 * Preloaded into User-Mode Linux, so that the guest's clock runs at a third of the real speed. System calls are so slow
 * in the guest that Kubernetes would otherwise miss its own time limits.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <time.h>

static const long long slowdown = 3, second = 1000000000;
static typeof(clock_gettime) *real_clock_gettime;
static typeof(timer_settime) *real_timer_settime;

__attribute__((constructor)) static void find_functions(void) {
    real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
    real_timer_settime = dlsym(RTLD_NEXT, "timer_settime");
}

static struct timespec scaled(struct timespec time, long long factor, long long divisor) {
    long long nanoseconds = (time.tv_sec * second + time.tv_nsec) * factor / divisor;
    return (struct timespec){nanoseconds / second, nanoseconds % second};
}

/* The kernel reads the real time only once, at boot. */
int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = real_clock_gettime(clock, time);
    if (clock == CLOCK_MONOTONIC) {
        *time = scaled(*time, 1, slowdown);
    }
    return result;
}

/* The kernel sets only relative timers. */
int timer_settime(timer_t timer, int flags, const struct itimerspec *wanted, struct itimerspec *old) {
    struct itimerspec longer = {scaled(wanted->it_interval, slowdown, 1), scaled(wanted->it_value, slowdown, 1)};
    return real_timer_settime(timer, flags, &longer, old);
}
