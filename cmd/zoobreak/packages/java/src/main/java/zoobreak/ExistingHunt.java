package zoobreak;

import java.io.File;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hunts the {@link Simulated} tests of one class, in any framework. A test runs alone if it can. Otherwise other tests of its
 * class run in the same JVM, and only its own result counts. So each test keeps its own verdict and its own plans.
 */
final class ExistingHunt {
    /** The plans of earlier engines are of tests that ran alone. */
    private static final int FIRST_ENGINE_WITH_ORDER = 12;
    /** The ids share one variable, for which Linux has 128 KiB. */
    private static final int MAX_EARLIER = 200;

    private final List<String> hunted = new CopyOnWriteArrayList<>();

    /** Returns a result that has passed or was skipped. */
    Result run(HuntedTest test, Simulated options, boolean declaresOrder) throws IOException, InterruptedException, IllegalAccessException {
        List<String> earlier = hunted.stream().filter(id -> !id.equals(test.id)).distinct().limit(MAX_EARLIER).collect(Collectors.toList());
        hunted.add(test.id);
        boolean mayDepend = options.order() != Simulated.Order.INDEPENDENT;
        boolean depends = options.order() == Simulated.Order.DEPENDENT || mayDepend && declaresOrder && !hasPlansOfLoneTest(test.name());

        Result result = attempt(test, options, depends ? earlier : Collections.emptyList());
        if (mayDepend && !depends && !earlier.isEmpty() && result.failsWithoutFaults()) {
            result = attempt(test, options, earlier);
        }
        if (mayDepend && result.failsInTeardown()) { // that of the class may check what all of its tests have done
            result = attempt(test, options, Handover.WHOLE_CLASS);
        }
        result.print(test.name());
        result.throwUnlessPassed(test.name());
        return result;
    }

    private static boolean hasPlansOfLoneTest(TestName name) {
        File[] plans = name.plans().toFile().listFiles((folder, file) -> file.endsWith(".json"));
        Pattern engine = Pattern.compile("\"engine\"\\s*:\\s*(\\d{1,9})");
        return plans != null && Stream.of(plans).map(plan -> engine.matcher(Build.textOf(plan.toPath())))
            .anyMatch(found -> found.find() && Integer.parseInt(found.group(1)) < FIRST_ENGINE_WITH_ORDER);
    }

    private static Result attempt(HuntedTest test, Simulated options, List<String> companions)
            throws IOException, InterruptedException, IllegalAccessException {
        HuntCommand hunt = test.command(companions.isEmpty() ? test.name() : test.name().selectedBy(test.outermostClass()), options.env());
        Handover handover = test.handover(options.env());
        handover.putExistingTest();
        handover.putList(Handover.COMPANIONS, companions);
        test.addProgram(hunt, handover, options.env());
        hunt.seeds(options.seeds());
        hunt.flags("--no-ensemble");
        hunt.set("with", options.threads() ? "threads" : "");
        hunt.set("strict", options.strict() ? "true" : "");
        hunt.settings(options.settings());
        hunt.set("time-limit", options.timeLimit());
        hunt.set("packages", String.join(",", options.packages()));
        test.addVerdicts(hunt);
        hunt.flags(options.flags());
        return hunt.run();
    }
}
