/** The name of each test in this folder begins with its native verdict. Their code calls this to show where it runs. */
public class Where {
    public Where() {
        if (System.getenv("ZOOBREAK_INSTANCE") == null) {
            System.out.println("OUTSIDE: " + new Throwable().getStackTrace()[1]);
        }
    }
}
