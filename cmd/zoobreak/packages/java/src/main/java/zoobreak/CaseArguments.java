package zoobreak;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.commons.util.CollectionUtils;
import org.junit.platform.engine.UniqueId;

/** Finds what a parameterized test or class has got from its provider. Each value has a key that is the same in every JVM. */
final class CaseArguments {
    private static final String PARAMS = "org.junit.jupiter.params.";

    private CaseArguments() {}

    /** A provider's arguments come first. Those from the first that an extension resolves are made anew in each JVM. */
    static Map<String, Object> ofCall(Executable called, List<Object> values) {
        Map<String, Object> provided = new TreeMap<>();
        Parameter[] parameters = called.getParameters();
        int first = called instanceof Constructor && Property.isInner(called.getDeclaringClass()) ? 1 : 0;
        for (int i = first; i < values.size() && isProvided(parameters[i]) && values.get(i) != MutedExtensions.UNRESOLVED; i++) {
            provided.put(key(called, i), values.get(i));
        }
        return provided;
    }

    private static boolean isProvided(Parameter parameter) {
        return parameter.getType() != Client.class && !parameter.getType().getName().startsWith("org.junit.")
            && Stream.of(parameter.getAnnotations()).allMatch(annotation -> annotation.annotationType().getName().startsWith(PARAMS));
    }

    static String key(Executable called, int index) { return called.getName() + "(" + index + ")"; }

    /** Returns the values of a call, with the corrections of {@link Handover} in their places. */
    static Object[] corrected(Executable called, List<Object> values, Map<String, Object> corrections) {
        return IntStream.range(0, values.size()).mapToObj(i -> corrections.getOrDefault(key(called, i), values.get(i))).toArray();
    }

    static Map<String, Object> ofFields(List<Object> instances) throws IllegalAccessException {
        Map<String, Object> provided = new TreeMap<>();
        for (Object instance : instances) {
            for (Field field : fields(instance.getClass())) {
                provided.put(key(field), field.get(instance));
            }
        }
        return provided;
    }

    /** Returns the fields with {@code @Parameter}, which JUnit has since 5.13. */
    static List<Field> fields(Class<?> type) {
        List<Field> fields = ReflectionSupport.findFields(type, field -> Stream.of(field.getAnnotations())
            .anyMatch(annotation -> annotation.annotationType().getName().equals(PARAMS + "Parameter")), HierarchyTraversalMode.TOP_DOWN);
        fields.forEach(field -> field.setAccessible(true));
        return fields;
    }

    static String key(Field field) { return field.getDeclaringClass().getName() + "." + field.getName(); }

    /** Calls the static methods of a test's {@code @MethodSource} again, and describes what they give. Other providers are unknown. */
    static Optional<String> textOfAllCases(ExtensionContext context) {
        try {
            Method test = context.getRequiredTestMethod();
            String[] names = AnnotationSupport.findAnnotation(test, MethodSource.class).get().value();
            StringBuilder text = new StringBuilder();
            for (String name : names.length == 0 ? new String[] {""} : names) {
                Method provider = ReflectionSupport.findMethod(context.getRequiredTestClass(), name.isEmpty() ? test.getName() : name).get();
                CollectionUtils.toStream(ReflectionSupport.invokeMethod(provider, null))
                    .forEach(each -> text.append(Arrays.deepToString(each instanceof Arguments ? ((Arguments) each).get() : new Object[] {each})));
            }
            return Optional.of(Values.withoutIdentities(text.toString()));
        } catch (RuntimeException | LinkageError otherProvider) {
            return Optional.empty();
        }
    }

    static boolean isInParameterizedClass(ExtensionContext context) { return context.getUniqueId().contains("class-template:"); }

    /** Returns the names of the invocations that lead to a test, which usually show their arguments. */
    static String nameOfCase(ExtensionContext context) {
        boolean isInvocation = UniqueId.parse(context.getUniqueId()).getLastSegment().getType().endsWith("-invocation");
        return context.getParent().map(CaseArguments::nameOfCase).orElse("") + (isInvocation ? "<" + context.getDisplayName() + ">" : "");
    }
}
