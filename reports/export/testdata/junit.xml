<?xml version="1.0" encoding="UTF-8"?>
<!-- written by zoobreak -->
<testsuites tests="4" failures="2">
  <testsuite name="naive-b13" tests="3" failures="1" skipped="1">
    <testcase classname="naive-b13" name="agreement"></testcase>
    <testcase classname="naive-b13" name="belief">
      <skipped><![CDATA[never had anything to examine]]></skipped>
    </testcase>
    <testcase classname="naive-b13" name="effects">
      <failure message="naive-b13: Lost update under a lock (update lost after session loss)"><![CDATA[
Lost update under a lock, rule ME-effect [limitation]: client B read /lock = 0 (version 0) at 0.560406s, client A wrote 1 (version 1) at 5.194027s, and client B overwrote that unseen with 1 (version 2) at 6.329951s; session 0x19b76daa9f60000 of client B had begun to end at 5.000000s, which let the other in
  Its plan has 1 fault: pause.
  Guarantee: "What a lock protects is changed by its holder only: no update is lost."
  Expected: The client that lost the lock stops writing, or the resource rejects its write by the fencing token.
   1. 0.556272s  client B acquires /lock (no token)
   2. 0.560406s  client B reads the counter of /lock = 0 (version 0)
   3. 0.560406s  fault begins: client B is paused (pause)
   4. 5.000000s  the servers expire client B's session 0x19b76daa9f60000
   5. 5.006783s  client A acquires /lock (no token) (called at 1.564000s)
   6. 5.011159s  client A reads the counter of /lock = 0 (version 0)
   7. 5.194027s  client A writes the counter of /lock = 1 (version 1)
   8. 5.194027s  client A releases /lock
   9. 6.327000s  fault ends: pause client B
  10. 6.327000s  client B is notified that it may have lost /lock
  11. 6.329951s  client B writes the counter of /lock = 1 (version 2)          <- breaks the rule here
  Shrunk from 3 faults, 36 operations and 3 clients to 1 fault, 2 operations and 2 clients, in 103 runs.
  naive-b13, seed 7: deterministic, replayed 20 of 20.
  To reproduce:  zoobreak replay lost-update
]]></failure>
    </testcase>
  </testsuite>
  <testsuite name="odd" tests="1" failures="1" skipped="0">
    <testcase classname="odd" name="effects">
      <failure message="]]&gt;&lt;/failure&gt;&lt;x a=&#34;��&#34;&gt;"><![CDATA[
Lost update under a lock, rule ME-effect [limitation]: client B read /lock = 0 (version 0) at 0.560406s, client A wrote 1 (version 1) at 5.194027s, and client B overwrote that unseen with 1 (version 2) at 6.329951s; session 0x19b76daa9f60000 of client B had begun to end at 5.000000s, which let the other in
  Its plan has 1 fault: pause.
  Guarantee: "What a lock protects is changed by its holder only: no update is lost."
  Expected: The client that lost the lock stops writing, or the resource rejects its write by the fencing token.
   1. 0.556272s  client B acquires /lock (no token)
   2. 0.560406s  client B reads the counter of /lock = 0 (version 0)
   3. 0.560406s  fault begins: client B is paused (pause)
   4. 5.000000s  the servers expire client B's session 0x19b76daa9f60000
   5. 5.006783s  client A acquires /lock (no token) (called at 1.564000s)
   6. 5.011159s  client A reads the counter of /lock = 0 (version 0)
   7. 5.194027s  client A writes the counter of /lock = 1 (version 1)
   8. 5.194027s  client A releases /lock
   9. 6.327000s  fault ends: pause client B
  10. 6.327000s  client B is notified that it may have lost /lock
  11. 6.329951s  client B writes the counter of /lock = 1 (version 2)          <- breaks the rule here
  Shrunk from 3 faults, 36 operations and 3 clients to 1 fault, 2 operations and 2 clients, in 103 runs.
  naive-b13, seed 7: deterministic, replayed 20 of 20.
  To reproduce:  zoobreak replay lost-update

Lost update under a lock, rule ME-effect [limitation]: client B read /lock = 0 (version 0) at 0.560406s, client A wrote 1 (version 1) at 5.194027s, and client B overwrote that unseen with 1 (version 2) at 6.329951s; session 0x19b76daa9f60000 of client B had begun to end at 5.000000s, which let the other in
  Its plan has 1 fault: pause.
  Guarantee: "What a lock protects is changed by its holder only: no update is lost."
  Expected: The client that lost the lock stops writing, or the resource rejects its write by the fencing token.
   1. 0.556272s  client B acquires /lock (no token)
   2. 0.560406s  client B reads the counter of /lock = 0 (version 0)
   3. 0.560406s  fault begins: client B is paused (pause)
   4. 5.000000s  the servers expire client B's session 0x19b76daa9f60000
   5. 5.006783s  client A acquires /lock (no token) (called at 1.564000s)
   6. 5.011159s  client A reads the counter of /lock = 0 (version 0)
   7. 5.194027s  client A writes the counter of /lock = 1 (version 1)
   8. 5.194027s  client A releases /lock
   9. 6.327000s  fault ends: pause client B
  10. 6.327000s  client B is notified that it may have lost /lock
  11. 6.329951s  client B writes the counter of /lock = 1 (version 2)          <- breaks the rule here
  Shrunk from 3 faults, 36 operations and 3 clients to 1 fault, 2 operations and 2 clients, in 103 runs.
  naive-b13, seed 7: deterministic, replayed 20 of 20.
  To reproduce:  zoobreak replay lost-update
]]></failure>
    </testcase>
  </testsuite>
</testsuites>
