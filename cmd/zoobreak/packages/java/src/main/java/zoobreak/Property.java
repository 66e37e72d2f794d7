package zoobreak;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** A method with {@link Always} or {@link Eventually}. */
final class Property {
    final String kind;
    final String name;
    final Method method;
    /** The class to call it on, which may have inherited it. */
    final Class<?> owner;

    private Property(String kind, String name, Method method, Class<?> owner) {
        this.kind = kind;
        this.name = name.isEmpty() ? method.getName() : name;
        this.method = method;
        this.owner = owner;
    }

    /** Returns the properties of the hunts in a class, by name. Those of a nested test include those of the classes around it. */
    static Map<String, Property> of(List<Class<?>> testClasses) {
        Map<String, Property> byName = new TreeMap<>();
        for (Class<?> type : testClasses) {
            for (Property property : in(type)) {
                property.requireShape();
                if (byName.put(property.name, property) != null) {
                    throw HuntExtension.mistake("zoobreak: two properties of " + type.getName() + " have the name " + property.name);
                }
            }
        }
        return byName;
    }

    /** Returns the properties that a class declares or inherits. */
    static List<Property> in(Class<?> type) {
        List<Property> all = new ArrayList<>();
        collect(all, type, "always", Always.class, Always::value);
        collect(all, type, "eventually", Eventually.class, Eventually::value);
        List<String> own = all.stream().map(property -> property.method.getName()).collect(Collectors.toList()); // @JvmStatic makes a second method
        TestName.hierarchy(type).flatMap(each -> Stream.<Class<?>>of(each.getDeclaredClasses())).filter(Property::isCompanion).distinct()
            .flatMap(companion -> in(companion).stream()).filter(property -> !own.contains(property.method.getName())).forEach(all::add);
        return all;
    }

    /** Kotlin's companion object is a nested class, whose instance is in a static field of the same name. */
    static boolean isCompanion(Class<?> type) {
        return type.isMemberClass() && HuntedTest.isKotlin(type) && Stream.of(type.getDeclaringClass().getDeclaredFields())
            .anyMatch(field -> field.getType() == type && field.getName().equals(type.getSimpleName()));
    }

    static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }

    private static <A extends Annotation> void collect(List<Property> all, Class<?> type, String kind, Class<A> marker, Function<A, String> name) {
        for (Method method : AnnotationSupport.findAnnotatedMethods(type, marker, HierarchyTraversalMode.TOP_DOWN)) {
            all.add(new Property(kind, name.apply(method.getAnnotation(marker)), method, type));
        }
    }

    /** Returns whether all fields around the method are constants, so that zoobreak may reuse its results. */
    boolean isStateless() {
        try {
            for (Class<?> type = owner; type != null; type = type.getEnclosingClass()) {
                Stream<Field> own = TestName.hierarchy(type).flatMap(each -> Stream.of(each.getDeclaredFields()));
                Stream<Field> nested = Stream.of(type.getDeclaredClasses()).flatMap(each -> Stream.of(each.getDeclaredFields()));
                if (!Stream.concat(own, nested.filter(field -> Modifier.isStatic(field.getModifiers()))).allMatch(Property::isConstant)) {
                    return false;
                }
            }
            return true;
        } catch (LinkageError missingType) {
            return false;
        }
    }

    private static boolean isConstant(Field field) {
        Class<?> type = field.getType();
        boolean isValue = type.isPrimitive() || type.isEnum()
            || type.getName().matches("java\\.(lang\\.String|time\\..*|util\\.regex\\.Pattern)|.*\\.Logger");
        return field.isSynthetic() || isValue && Modifier.isFinal(field.getModifiers());
    }

    /** A method that returned false would seem to hold, so it must return nothing. */
    private void requireShape() {
        if (method.getReturnType() != void.class || !Arrays.equals(method.getParameterTypes(), new Class<?>[] {Tree.class})) {
            throw HuntExtension.mistake("zoobreak: the property " + owner.getSimpleName() + "." + method.getName()
                + " must be declared as void " + method.getName() + "(Tree tree), and fail by an assertion");
        }
    }
}
