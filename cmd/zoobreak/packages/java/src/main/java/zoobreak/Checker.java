package zoobreak;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Calls properties when zoobreak asks. It is a process of its own, outside the simulation. */
final class Checker {
    private final Pipe pipe;
    private final Map<Class<?>, Object> instances = new HashMap<>();
    private final Handover handover;
    private Map<String, Property> properties;

    Checker(Pipe pipe, Handover handover) {
        this.pipe = pipe;
        this.handover = handover;
    }

    /** Takes the name of the test's class, after those of the classes in which it is nested. */
    public static void main(String[] arguments) throws IOException {
        Launch.setProperties();
        Pipe pipe = new Pipe(new FileInputStream(System.getenv("ZOOBREAK_CHECKER_IN")), new FileOutputStream(System.getenv("ZOOBREAK_CHECKER_OUT")));
        new Checker(pipe, Handover.received()).serve(arguments);
        System.exit(0); // the test's fields may have started threads
    }

    void serve(String... classNames) throws IOException {
        pipe.send(Arrays.asList("zoobreak-checker", "1"));
        try {
            load(classNames);
        } catch (ReflectiveOperationException | LinkageError | ExtensionConfigurationException e) {
            pipe.send(Arrays.asList("refuse", e instanceof ExtensionConfigurationException ? e.getMessage() : e.toString()));
            return;
        }
        for (Property property : properties.values()) {
            List<String> words = new ArrayList<>(Arrays.asList(property.kind, property.name));
            if (property.isStateless()) {
                words.add("stateless");
            }
            pipe.send(words);
        }
        pipe.send(Collections.singletonList("ready"));
        for (List<String> line = pipe.receive(); line != null; line = pipe.receive()) {
            if (line.get(0).equals("check")) {
                pipe.send(check(properties.get(Words.text(line.get(1)))));
            }
        }
    }

    private void load(String... classNames) throws ReflectiveOperationException {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : classNames) {
            classes.add(Class.forName(Words.text(name)));
        }
        properties = Property.of(classes);
        for (Property property : properties.values()) {
            property.method.setAccessible(true);
            if (Property.isCompanion(property.owner)) {
                Field companion = property.owner.getDeclaringClass().getDeclaredField(property.owner.getSimpleName());
                companion.setAccessible(true);
                instances.put(property.owner, companion.get(null));
            } else if (!Modifier.isStatic(property.method.getModifiers())) {
                instantiate(classes.subList(0, classes.indexOf(property.owner) + 1), property);
            }
        }
    }

    /** Makes an instance of each class, inside that of the previous one. */
    private void instantiate(List<Class<?>> nesting, Property property) {
        Object outer = null;
        for (Class<?> type : nesting) {
            try {
                if (!instances.containsKey(type)) {
                    instances.put(type, withParameters(construct(type, outer)));
                }
                outer = instances.get(type);
            } catch (ReflectiveOperationException e) {
                throw new ExtensionConfigurationException("the property " + property.method.getName() + " runs outside the simulator, where a "
                    + type.getSimpleName() + " cannot be constructed (" + (e.getCause() == null ? e : e.getCause())
                    + "); make the property static, or move that work into @BeforeEach");
            }
        }
    }

    private Object construct(Class<?> type, Object outer) throws ReflectiveOperationException {
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            List<Object> arguments = new ArrayList<>();
            for (Class<?> parameter : constructor.getParameterTypes()) {
                String key = CaseArguments.key(constructor, arguments.size());
                if (handover.hasCopy(key)) {
                    arguments.add(handover.copy(key));
                } else if (parameter == Client.class || parameter.isInstance(outer)) {
                    arguments.add(parameter == Client.class ? Client.ABSENT : outer);
                }
            }
            if (arguments.size() == constructor.getParameterCount()) {
                constructor.setAccessible(true);
                return constructor.newInstance(arguments.toArray());
            }
        }
        throw new InstantiationException("its constructor has parameters");
    }

    private Object withParameters(Object instance) throws IllegalAccessException {
        for (Field field : CaseArguments.fields(instance.getClass())) {
            if (handover.hasCopy(CaseArguments.key(field))) {
                field.set(instance, handover.copy(CaseArguments.key(field)));
            }
        }
        return instance;
    }

    private List<String> check(Property property) {
        Tree tree = new Tree(pipe);
        try {
            property.method.invoke(instances.get(property.owner), tree);
            return Collections.singletonList("ok");
        } catch (InvocationTargetException e) {
            Throwable thrown = e.getCause();
            boolean violated = thrown instanceof AssertionError;
            String message = violated ? Objects.toString(thrown.getMessage(), "an assertion has failed") : thrown.toString();
            List<String> answer = Failure.words(message, thrown, property.owner);
            answer.add(0, violated ? "fail" : "error");
            return answer;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        } finally {
            tree.expire();
        }
    }
}
