package zoobreak;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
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
import org.junit.platform.engine.discovery.PackageSelector;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** Fails the properties that no hunt checks. Jupiter does not look at a class without tests, so this takes an engine. */
final class UnusedProperties {
    private UnusedProperties() {}

    /** Returns the hunts that JUnit runs. It ignores a method that is private or static, or returns something. */
    static Stream<Method> huntMethods(Class<?> type) {
        return AnnotationSupport.findAnnotatedMethods(type, ZoobreakTest.class, HierarchyTraversalMode.TOP_DOWN).stream()
            .filter(method -> (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0 && method.getReturnType() == void.class);
    }

    /** Includes those of the inner classes. */
    static Stream<ZoobreakTest> hunts(Class<?> type) {
        Stream<ZoobreakTest> own = huntMethods(type).map(method -> AnnotationSupport.findAnnotation(method, ZoobreakTest.class).get());
        return Stream.concat(own, innerClasses(type).flatMap(UnusedProperties::hunts));
    }

    private static Stream<Class<?>> innerClasses(Class<?> type) {
        return Arrays.stream(type.getDeclaredClasses()).filter(Property::isInner);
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
        if (Modifier.isAbstract(type.getModifiers()) || engine.findByUniqueId(id).isPresent()) {
            return;
        }
        if (!Property.in(type).isEmpty() && !hunts(type).findAny().isPresent()) {
            TestDescriptor container = new Descriptor(id, type.getSimpleName(), ClassSource.from(type));
            for (Property property : Property.in(type)) {
                container.addChild(new Descriptor(id.append(property.kind, property.name), property.name, MethodSource.from(type, property.method)));
            }
            engine.addChild(container);
        }
        innerClasses(type).forEach(inner -> addUnused(engine, inner));
    }

    private static void fail(TestDescriptor descriptor, EngineExecutionListener listener) {
        listener.executionStarted(descriptor);
        descriptor.getChildren().forEach(child -> fail(child, listener));
        if (descriptor.isContainer()) {
            listener.executionFinished(descriptor, TestExecutionResult.successful());
            return;
        }
        Throwable error = new ExtensionConfigurationException("zoobreak: nothing checks the property " + descriptor.getDisplayName()
            + ", because its class has no void method with @ZoobreakTest; add one, or make the class abstract if its subclasses have them");
        error.setStackTrace(new StackTraceElement[0]);
        listener.executionFinished(descriptor, TestExecutionResult.failed(error));
    }

    /** It is public for JUnit's service loader. */
    public static final class Engine implements TestEngine {
        static {
            Zoobreak.Jvm.hasOwnProperties(); // records the system properties, before any test can change them
        }

        @Override
        public String getId() {
            return "zoobreak";
        }

        @Override
        public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
            TestDescriptor engine = new EngineDescriptor(id, "zoobreak");
            selectedClasses(request).forEach(type -> ifLoadable(() -> addUnused(engine, type)));
            return engine;
        }

        @Override
        public void execute(ExecutionRequest request) {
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
