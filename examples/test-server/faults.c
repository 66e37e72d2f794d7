/* Loses a reply and expires a session under the synchronous API of ZooKeeper's C client. See docs/reference/test-server.md.
 * CONNECT, FAULTS and TOKEN come from the environment. Build: cc faults.c -lzookeeper_mt -lcurl -lpthread */
#define THREADED
#include <assert.h>
#include <curl/curl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zookeeper/zookeeper.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static int connections, expired, deleted; /* what the watcher has seen */

static void watcher(zhandle_t *zh, int type, int state, const char *path, void *context) {
    pthread_mutex_lock(&lock);
    connections += type == ZOO_SESSION_EVENT && state == ZOO_CONNECTED_STATE;
    expired += type == ZOO_SESSION_EVENT && state == ZOO_EXPIRED_SESSION_STATE;
    deleted += type == ZOO_DELETED_EVENT;
    pthread_cond_broadcast(&changed);
    pthread_mutex_unlock(&lock);
}

static void await(int *count, int n) {
    pthread_mutex_lock(&lock);
    while (*count < n)
        pthread_cond_wait(&changed, &lock);
    pthread_mutex_unlock(&lock);
}

/* ask sends a fault, and ends the program if it is refused. */
static void ask(const char *path, const char *body) {
    char url[256], token[128];
    snprintf(url, sizeof url, "%s%s", getenv("FAULTS"), path);
    snprintf(token, sizeof token, "Authorization: Bearer %s", getenv("TOKEN"));
    struct curl_slist *headers = curl_slist_append(NULL, token);
    CURL *c = curl_easy_init();
    curl_easy_setopt(c, CURLOPT_URL, url);
    curl_easy_setopt(c, CURLOPT_HTTPHEADER, headers);
    curl_easy_setopt(c, CURLOPT_POSTFIELDS, body);
    curl_easy_setopt(c, CURLOPT_FAILONERROR, 1L);
    CURLcode code = curl_easy_perform(c);
    if (code != CURLE_OK) {
        fprintf(stderr, "%s %s: %s\n", url, body, curl_easy_strerror(code));
        exit(1);
    }
    curl_easy_cleanup(c);
    curl_slist_free_all(headers);
}

static void check(int rc, int want, const char *what) {
    if (rc != want) {
        fprintf(stderr, "%s: got %s, want %s\n", what, zerror(rc), zerror(want));
        exit(1);
    }
}

int main(void) {
    char data[16], body[128];
    int size = sizeof data;
    struct Stat stat;
    zoo_set_debug_level(0);
    zhandle_t *worker = zookeeper_init(getenv("CONNECT"), watcher, 10000, NULL, NULL, 0);
    await(&connections, 1);
    zhandle_t *boss = zookeeper_init(getenv("CONNECT"), watcher, 10000, NULL, NULL, 0);
    await(&connections, 2);
    check(zoo_create(worker, "/n", "0", 1, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0), ZOK, "create /n");
    check(zoo_create(worker, "/alive", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0), ZOK, "create /alive");

    /* the write takes effect, but its reply is lost */
    ask("/lose-reply", "{\"op\": \"setData\", \"path\": \"/n\"}");
    check(zoo_set(worker, "/n", "1", 1, 0), ZCONNECTIONLOSS, "set /n");
    await(&connections, 3);
    check(zoo_get(worker, "/n", 0, data, &size, &stat), ZOK, "get /n");
    assert(size == 1 && data[0] == '1' && stat.version == 1);

    /* the session expires: its node is deleted, and both clients are notified */
    check(zoo_exists(boss, "/alive", 1, &stat), ZOK, "exists /alive");
    snprintf(body, sizeof body, "{\"session\": %lld}", (long long)zoo_client_id(worker)->client_id);
    ask("/expire", body);
    await(&deleted, 1);
    await(&expired, 1);
    check(zoo_exists(boss, "/alive", 0, &stat), ZNONODE, "exists /alive");
    check(zoo_get(worker, "/n", 0, data, &size, &stat), ZINVALIDSTATE, "get /n");

    zookeeper_close(worker);
    zookeeper_close(boss);
    puts("ok");
    return 0;
}
