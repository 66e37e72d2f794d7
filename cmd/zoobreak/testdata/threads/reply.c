// Announces a result before it stores it. With an argument it stores it first.
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <unistd.h>

static sem_t done;
static _Atomic int result;

static void *work(void *careful) {
  usleep(100000);
  result = careful != NULL;
  sem_post(&done);
  result = 1;
  return NULL;
}

int main(int argc, char **argv) {
  dprintf(1, "zoobreak: reachable start\n");
  sem_init(&done, 0, 0);
  for (int round = 0; round < 8; round++) {
    pthread_t worker;
    pthread_create(&worker, NULL, work, argv[1]);
    sem_wait(&done);
    usleep(2000);
    if (!result) dprintf(1, "zoobreak: fail lost the race\n");
    pthread_join(worker, NULL);
  }
}
