package zoobreak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckerTest {
    @Test
    void aPropertyRequestsOnlyWhatItReads() throws IOException {
        List<String> said = converse("example.Samples$Reads", "check a%20name%20with%20blanks",
            "= /t/%C3%A9", "= false % 0 % 0", "= true %FF%20%00 2 client 2", "= 2 client 2", "= 1 2 3 4 5 6 0 -8 3 0 1");
        assertLinesMatch(Arrays.asList("zoobreak-checker 1", "always a%20name%20with%20blanks", "eventually keeps", "ready",
            "changes /t/*", "node before /t/%c3%a9", "node now /t/%c3%a9", "author", "stat now /t/%c3%a9", "ok"), said);
    }

    @Test
    void aLongListIsReadInOneRequest() throws IOException {
        String single = "= true s 0 % 0";
        List<String> said = converse("example.Lists", "check follows", "= /t", "= /t/0 /t/1 /t/2 /t/3 /t/4 /t/5 /t/6 /t/7 /t/8",
            single, single, single, single, "= " + "012345".replaceAll(".", "true $0 0 % 0 "), "=", single, single);
        assertLinesMatch(Arrays.asList(">> 9 >>", "peek 1 9", "read 5 6", "node now /t/6", "node now /ssss45s", "ok"), said);
    }

    @Test
    void aPropertyAmongConstantsIsStateless() throws IOException {
        assertLinesMatch(Arrays.asList("zoobreak-checker 1", "always holds stateless", "ready"), converse("example.Constants"));
    }

    @Test
    void aFailedAssertionHasOnlyTheUsersFrames() throws IOException {
        assertLinesMatch(Arrays.asList(">> 3 >>", "children /shards",
            "fail expected:%20<8>%20but%20was:%20<0> example.Samples\\$Outer.counts Samples.java \\d+"),
            converse("example.Samples$Outer", "check counts", "="));
    }

    @Test
    void otherExceptionsAreMistakesOfTheTest() throws IOException {
        assertLinesMatch(Arrays.asList(">> 4 >>", "node now relative", "error java.lang.IllegalArgumentException:%20no%20slash .*",
            "error java.lang.IllegalStateException:.*valid%20only%20until.*"),
            converse("example.Samples$Reads", "check keeps", "! no%20slash", "check keeps"));
    }

    @Test
    void aPropertyNeverRunsOnAnInstanceWithoutItsFields() throws IOException {
        assertLinesMatch(Arrays.asList("zoobreak-checker 1", "refuse .*make%20the%20property%20static.*"), converse("example.Samples$Connected"));
    }

    private static List<String> converse(String className, String... heard) throws IOException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        new Checker(new Pipe(new ByteArrayInputStream(String.join("\n", heard).getBytes(UTF_8)), said), new Handover("")).serve(className);
        return Arrays.asList(said.toString("UTF-8").split("\n"));
    }
}
