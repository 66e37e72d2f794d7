package zoobreak;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Turns one invocation of a {@link ZoobreakTest} into a hunt. */
final class AnnotatedHunt {
    private final HuntedCase test;
    private final ZoobreakTest options;

    AnnotatedHunt(HuntedCase test, ZoobreakTest options) {
        this.test = test;
        this.options = options;
    }

    static ZoobreakTest optionsOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), ZoobreakTest.class).orElseThrow(IllegalStateException::new);
    }

    void run() throws IOException, InterruptedException, IllegalAccessException {
        HuntCommand hunt = test.command(options.env());
        hunt.seeds(options.seeds());
        Handover handover = test.handover(options.env());
        if (options.scenario().isEmpty()) {
            test.addProgram(hunt, handover, options.env());
            if (options.clients() != HuntExtension.DEFAULT_CLIENTS) {
                hunt.set("clients", Integer.toString(options.clients()));
            }
            hunt.set("finish", "false");
        } else {
            addScenario(hunt, handover);
        }
        Collection<Property> properties = Property.of(test.nesting).values();
        if (!properties.isEmpty()) {
            addChecker(hunt, test.jvm());
        }
        UnusedProperties.warnOfThoseNear(hunt, test.nesting, properties);
        warnOfMissingParameters(hunt, properties, handover);
        addFaults(hunt);
        addSettings(hunt);
        test.execute(hunt, options.flags());
    }

    private void warnOfMissingParameters(HuntCommand hunt, Collection<Property> properties, Handover handover) {
        if (properties.stream().anyMatch(property -> !Modifier.isStatic(property.method.getModifiers()))) {
            test.nesting.stream().flatMap(type -> CaseArguments.fields(type).stream()).filter(field -> !handover.hasCopy(CaseArguments.key(field)))
                .forEach(field -> hunt.warn("test-differs",
                    "the field " + field.getName() + " is null in properties; make its value serializable, or a record"));
        }
    }

    private void addScenario(HuntCommand hunt, Handover handover) {
        hunt.runs(Collections.singletonList(scenarioFile(options.scenario())));
        hunt.shareClassPath();
        if (options.clients() != HuntExtension.DEFAULT_CLIENTS) {
            hunt.set("clients", Integer.toString(options.clients())); // zoobreak refuses it, and says where it belongs
        }
        hunt.environment.put(Launch.PROPERTIES, Jvm.encodedProperties()); // for the checker
        hunt.environment.put(Handover.VARIABLE, handover.encoded());
    }

    /**
     * A hunt starts several checkers, of which some do little, so the first compiler waits for 10 times the usual calls.
     * The optimizing compiler pays off only for properties that read many nodes, so its thresholds are 100 times the usual ones.
     * By default its code throws some exceptions without a message or a stack, which would make a report depend on earlier runs.
     * A checker's garbage is short-lived, so a larger young generation would only cost page faults.
     */
    private void addChecker(HuntCommand hunt, Jvm jvm) {
        List<String> command = jvm.command("-XX:Tier3InvocationThreshold=2000", "-XX:Tier3MinInvocationThreshold=1000",
            "-XX:Tier3CompileThreshold=20000", "-XX:-UsePerfData", "-XX:Tier4InvocationThreshold=500000", "-XX:Tier4MinInvocationThreshold=60000",
            "-XX:Tier4CompileThreshold=1500000", "-XX:Tier4BackEdgeThreshold=4000000", "-XX:-OmitStackTraceInFastThrow", "-XX:MaxNewSize=32m",
            Checker.class.getName());
        test.nesting.forEach(type -> command.add(Words.encode(type.getName())));
        command.forEach(word -> hunt.flags("--checker=" + word));
    }

    private void addFaults(HuntCommand hunt) {
        addIf(hunt, options.pauses(), "--with=pauses");
        addIf(hunt, options.kills(), "--with=kills");
        addIf(hunt, options.clocks(), "--with=clocks");
        addIf(hunt, options.slowness(), "--with=slowness");
        addIf(hunt, options.threads(), "--with=threads");
        addIf(hunt, options.moves(), "--with=moves");
        addIf(hunt, options.dataLoss(), "--with=data-loss");
        addIf(hunt, options.thorough(), "--with=thorough");
        addIf(hunt, options.apache(), "--apache");
        for (String path : options.writes()) {
            hunt.flags("--writes=" + path);
        }
    }

    private void addSettings(HuntCommand hunt) {
        hunt.set("longest-outage", options.longestOutage());
        hunt.set("min-session", options.minSession());
        hunt.set("max-session", options.maxSession());
        hunt.set("packages", String.join(",", options.packages()));
        addIf(hunt, options.strict(), "--strict");
        hunt.settings(options.settings());
        if (!options.servers().isEmpty()) {
            hunt.set("servers", scenarioFile(options.servers()));
            hunt.shareClassPath();
        }
    }

    /** Earlier releases looked only in the working directory. */
    private String scenarioFile(String name) {
        Path inModule = Build.moduleOf(test.testClass).resolve(name);
        Path file = Files.isRegularFile(Paths.get(name)) ? Paths.get(name) : Build.fromHere(inModule);
        if (!Files.isRegularFile(file)) {
            throw new ExtensionConfigurationException("zoobreak: there is no scenario file " + inModule);
        }
        return file.toString();
    }

    private static void addIf(HuntCommand hunt, boolean wanted, String flag) {
        if (wanted) {
            hunt.flags(flag);
        }
    }
}
