package zoobreak;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.ClasspathRootSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.discovery.PackageSelector;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * Fails the properties that no hunt checks. Jupiter does not look at a class without tests, so this takes an engine.
 * The platform also runs JUnit 4 and TestNG, so the engine and all that it calls must link without Jupiter.
 */
final class UnusedProperties {
    private UnusedProperties() {}

    /** Warns of properties that stand near a hunt and are not its own: overridden ones, and those of static classes or of a Kotlin file. */
    static void warnOfThoseNear(HuntCommand hunt, List<Class<?>> nesting, Collection<Property> judged) {
        Set<Class<?>> own = nesting.stream().flatMap(TestName::hierarchy).collect(Collectors.toCollection(LinkedHashSet::new));
        Set<Class<?>> near = new LinkedHashSet<>(own);
        for (Class<?> type : nesting) {
            List<Class<?>> members = Arrays.asList(type.getDeclaredClasses());
            members.stream().filter(member -> !Property.isInner(member) && !Modifier.isAbstract(member.getModifiers()))
                .filter(member -> members.stream().filter(member::isAssignableFrom).flatMap(Hunts::in).count() == 0).forEach(near::add);
            TestName.load(type.getName() + "Kt").ifPresent(near::add);
        }
        near.stream().flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .filter(method -> method.isAnnotationPresent(Always.class) || method.isAnnotationPresent(Eventually.class))
            .filter(method -> judged.stream().noneMatch(property -> property.method.getName().equals(method.getName())))
            .forEach(method -> hunt.warn("property-untested",
                "this hunt does not check " + method.getDeclaringClass().getSimpleName() + "." + method.getName()
                + "; a property must be a method of the test's class, and an override needs the annotation too"));
    }

    private static Set<Class<?>> selectedClasses(EngineDiscoveryRequest request) {
        Predicate<String> named = Filter.composeFilters(request.getFiltersByType(ClassNameFilter.class)).toPredicate();
        Set<Class<?>> classes = new LinkedHashSet<>();
        request.getSelectorsByType(ClassSelector.class).forEach(selector -> ifLoadable(() -> classes.add(selector.getJavaClass())));
        for (PackageSelector selector : request.getSelectorsByType(PackageSelector.class)) {
            classes.addAll(ReflectionSupport.findAllClassesInPackage(selector.getPackageName(), type -> true, named));
        }
        for (ClasspathRootSelector selector : request.getSelectorsByType(ClasspathRootSelector.class)) {
            classes.addAll(ReflectionSupport.findAllClassesInClasspathRoot(selector.getClasspathRoot(), type -> true, named));
        }
        return classes;
    }

    /** A class that cannot be loaded is for the engine of its tests to report. */
    private static void ifLoadable(Runnable inspection) {
        try {
            inspection.run();
        } catch (LinkageError | JUnitException e) {
            // It has no properties that could run.
        }
    }

    private static void addUnused(TestDescriptor engine, Class<?> type) {
        UniqueId id = engine.getUniqueId().append("class", type.getName());
        if (Modifier.isAbstract(type.getModifiers()) || Property.isCompanion(type) || engine.findByUniqueId(id).isPresent()) {
            return;
        }
        if (!Property.in(type).isEmpty() && !Hunts.in(type).findAny().isPresent()) {
            TestDescriptor container = new Descriptor(id, type.getSimpleName(), ClassSource.from(type));
            for (Property property : Property.in(type)) {
                container.addChild(new Descriptor(id.append(property.kind, property.name), property.name, MethodSource.from(type, property.method)));
            }
            engine.addChild(container);
        }
        Stream.of(type.getDeclaredClasses()).filter(Property::isInner).forEach(inner -> addUnused(engine, inner));
    }

    private static void fail(TestDescriptor descriptor, EngineExecutionListener listener) {
        listener.executionStarted(descriptor);
        descriptor.getChildren().forEach(child -> fail(child, listener));
        if (descriptor.isContainer()) {
            listener.executionFinished(descriptor, TestExecutionResult.successful());
            return;
        }
        Throwable error = new JUnitException("zoobreak: nothing checks the property " + descriptor.getDisplayName()
            + ", because its class has no void method with @ZoobreakTest; add one, or make the class abstract if its subclasses have them");
        error.setStackTrace(new StackTraceElement[0]);
        listener.executionFinished(descriptor, TestExecutionResult.failed(error));
    }

    /** It is public for JUnit's service loader. */
    public static final class Engine implements TestEngine {
        static {
            Jvm.hasOwnProperties(); // records the system properties, before any test can change them
            IgnoredAnnotations.skipSearch();
        }

        private final Set<Class<?>> selected = new LinkedHashSet<>();

        @Override
        public String getId() {
            return "zoobreak";
        }

        @Override
        public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
            Configuration.remember(request.getConfigurationParameters());
            // Surefire publishes the listeners of every framework under this key.
            Listeners.rememberOfPlatform(request.getConfigurationParameters().get("testng.listeners").orElse(""));
            TestDescriptor engine = new EngineDescriptor(id, "zoobreak");
            selected.clear();
            selected.addAll(selectedClasses(request));
            selected.forEach(type -> ifLoadable(() -> addUnused(engine, type)));
            request.getSelectorsByType(MethodSelector.class).forEach(selector -> ifLoadable(() -> selected.add(selector.getJavaClass())));
            return engine;
        }

        @Override
        public void execute(ExecutionRequest request) {
            selected.forEach(IgnoredAnnotations::check);
            fail(request.getRootTestDescriptor(), request.getEngineExecutionListener());
        }
    }

    private static final class Descriptor extends AbstractTestDescriptor {
        private final Type type;

        Descriptor(UniqueId id, String name, TestSource source) {
            super(id, name, source);
            type = source instanceof ClassSource ? Type.CONTAINER : Type.TEST;
        }

        @Override
        public Type getType() {
            return type;
        }
    }
}
