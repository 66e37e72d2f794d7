import java.lang.annotation.*;
import java.lang.reflect.*;
import java.util.*;
import java.util.stream.Collectors;
import org.testng.*;
import org.testng.annotations.*;

/** The build names one of the listeners, each of which selects only the first test. */
@zoobreak.Simulated(seeds = 1, threads = false)
@SelectedTest.Stage(names = "nightly")
public class SelectedTest extends Integration {
    @Retention(RetentionPolicy.RUNTIME)
    @interface Stage {
        String[] names() default {};
        Thread.State state() default Thread.State.NEW;
        Class<?> type() default int[].class;
        Deprecated nested() default @Deprecated;
        long most() default 1L << 40;
        double share() default 0.5;
        float part() default 1.5f;
        char letter() default 'x';
        boolean[] switches() default {true};
    }

    /** It sees the stub, whose annotations must equal those of the class. */
    public static class ByAnnotations implements IAnnotationTransformer {
        @SuppressWarnings("rawtypes")
        public void transform(ITestAnnotation test, Class type, Constructor constructor, Method method) {
            boolean classIsSame = SelectedTest.class.getAnnotation(Stage.class).equals(method.getDeclaringClass().getAnnotation(Stage.class));
            test.setEnabled(classIsSame && method.isAnnotationPresent(Stage.class) && "smoke".equals(test.getDescription()));
        }
    }

    public static class ByBaseClass implements IMethodInterceptor {
        public List<IMethodInstance> intercept(List<IMethodInstance> all, ITestContext context) {
            return all.stream().filter(each -> Integration.class.isAssignableFrom(each.getMethod().getTestClass().getRealClass()))
                .filter(each -> each.getMethod().getConstructorOrMethod().getMethod().isAnnotationPresent(Stage.class))
                .collect(Collectors.toList());
        }
    }

    @Stage
    @Test(description = "smoke")
    public void selected() { Assert.fail("the selected test has run"); }

    @Test
    public void leftOut() { Assert.fail("the other test has run"); }
}

abstract class Integration {}
