package zoobreak;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
    /** The plans of earlier engines are of tests without {@link Handover#sinceEngine13()}, and without copies of JUnit 4's arguments. */
    private static final int FIRST_ENGINE_WITH_GROUPS = 13;
    /** The ids share one variable, for which Linux has 128 KiB. */
    private static final int MAX_EARLIER = 200;

    private final List<String> hunted = new CopyOnWriteArrayList<>();

    /** What a class says about the order of its tests. */
    enum DeclaredOrder {
        NONE,
        /** It sorts them by name, which may only be meant to tidy the report. */
        ALPHABETICAL,
        EXPLICIT
    }

    /** Returns a result that has passed or was skipped. */
    Result run(HuntedTest test, Simulated options, DeclaredOrder order) throws IOException, InterruptedException, IllegalAccessException {
        List<String> earlier = hunted.stream().filter(id -> !id.equals(test.id)).distinct().limit(MAX_EARLIER).collect(Collectors.toList());
        hunted.add(test.id);
        Result result = new Attempts(test, options, order, earlier).withSettingsOfBuild();
        result.print(test.name());
        result.throwUnlessPassed(test.name());
        return result;
    }

    private static boolean hasPlansBefore(int firstEngine, TestName name) {
        File[] plans = name.plans().toFile().listFiles((folder, file) -> file.endsWith(".json"));
        Pattern engine = Pattern.compile("\"engine\"\\s*:\\s*(\\d{1,9})");
        return plans != null && Stream.of(plans).map(plan -> engine.matcher(Build.textOf(plan.toPath())))
            .anyMatch(found -> found.find() && Integer.parseInt(found.group(1)) < firstEngine);
    }

    /** The hunts of one test. Another follows only if the test cannot pass as it was run, even without any fault. */
    private static final class Attempts {
        private final HuntedTest test;
        private final Simulated options;
        private final DeclaredOrder order;
        private final List<String> earlier;
        private final Handover handover;
        /** Says what has been left out because the test fails with it even without faults, which is no failure of the program. */
        private final List<String> omissions = new ArrayList<>();

        Attempts(HuntedTest test, Simulated options, DeclaredOrder order, List<String> earlier) throws IllegalAccessException {
            this.test = test;
            this.options = options;
            this.order = order;
            this.earlier = earlier;
            handover = test.handover(options.env());
            handover.putExistingTest();
        }

        /** A listener may need what only the build has, such as Docker. Otherwise a failed assertion that it causes is a true failure. */
        Result withSettingsOfBuild() throws IOException, InterruptedException {
            if (hasPlansBefore(FIRST_ENGINE_WITH_GROUPS, test.name())) {
                runAsItsPlansDid();
            }
            String settings = handover.sinceEngine13();
            Result result = withCompanions();
            boolean mayLackSetUp = !handover.list(Handover.UNSELECTED).isEmpty() || listenerLacksVariable();
            boolean mayBeHindered = result.isSkipped() || result.cannotPass() && (mayLackSetUp || !result.isOfAssertion());
            if (settings.isEmpty() || !mayBeHindered) {
                return result;
            }
            handover.removeSinceEngine13();
            omissions.add("the test has run without the build's " + settings + ", because otherwise " + result.headline());
            return better(result, withCompanions());
        }

        private boolean listenerLacksVariable() {
            return handover.list(Handover.FURTHER_LISTENERS).stream().map(TestName::load).filter(Optional::isPresent).map(Optional::get)
                .flatMap(TestName::hierarchy).filter(type -> type.getClassLoader() != null)
                .anyMatch(type -> VariableReads.of(type, options.env()).findAny().isPresent());
        }

        private void runAsItsPlansDid() {
            if (!handover.sinceEngine13().isEmpty()) {
                handover.addDifference("the test runs without the build's " + handover.sinceEngine13()
                    + ", as it did when an earlier release saved its plans; to change that, delete those plans");
                handover.removeSinceEngine13();
            }
            if (handover.framework() == Handover.Framework.JUNIT4) {
                handover.removeCopies();
            }
        }

        private Result withCompanions() throws IOException, InterruptedException {
            boolean mayDepend = options.order() != Simulated.Order.INDEPENDENT;
            boolean isTold = options.order() == Simulated.Order.DEPENDENT;
            boolean depends = isTold || mayDepend && order != DeclaredOrder.NONE && !hasPlansBefore(FIRST_ENGINE_WITH_ORDER, test.name());

            Result result = attempt(depends ? earlier : Collections.emptyList());
            boolean companionsMayMatter = mayDepend && !earlier.isEmpty() && result.failsWithoutFaults();
            if (companionsMayMatter && !depends) {
                result = attempt(earlier);
            } else if (companionsMayMatter && !isTold && order == DeclaredOrder.ALPHABETICAL) {
                result = better(result, aloneAfter(result));
            }
            if (mayDepend && result.failsInTeardown()) { // that of the class may check what all of its tests have done
                result = attempt(Handover.WHOLE_CLASS);
            }
            return result;
        }

        private Result aloneAfter(Result failure) throws IOException, InterruptedException {
            String omission = "the test has run alone, because after the earlier tests of its class " + failure.headline()
                + "; give @Simulated order = INDEPENDENT if each test needs its own JVM, or DEPENDENT if not";
            omissions.add(omission);
            Result result = attempt(Collections.emptyList());
            omissions.remove(omission);
            return result;
        }

        private static Result better(Result first, Result second) { return second.cannotPass() || second.isSkipped() ? first : second; }

        private Result attempt(List<String> companions) throws IOException, InterruptedException {
            // If a command selects one method, Surefire before 3.6 runs the set-up of all groups.
            boolean replaysAlone = companions.isEmpty() && handover.list(Handover.UNSELECTED).isEmpty();
            HuntCommand hunt = test.command(replaysAlone ? test.name() : test.name().selectedBy(test.outermostClass()), options.env());
            Handover own = new Handover(handover.encoded());
            own.putList(Handover.COMPANIONS, companions);
            test.addProgram(hunt, own, options.env());
            handover.differences().forEach(difference -> hunt.warn("test-differs", difference));
            omissions.forEach(omission -> hunt.warn("test-differs", omission));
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
}
