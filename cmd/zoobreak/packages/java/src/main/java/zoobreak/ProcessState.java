package zoobreak;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells apart two reasons why an argument differs in the simulator. It may be that of another case, because it comes from a variable
 * or the order of a set. Or it holds the state of its process, such as a host's name, the time or a random id, which a client must keep.
 */
final class ProcessState {
    /** A shorter value of a variable occurs in other texts by chance. */
    private static final int MIN_EMBEDDED = 5;
    /** Matches a word with a UUID, a date or a long number. */
    private static final String GENERATED = ".*(\\p{XDigit}{8}-\\p{XDigit}{4}|\\d{4}-\\d\\d-\\d\\dT|\\d{9}).*";

    private final Supplier<Optional<String>> allCases;
    private final boolean keepsResources;

    /** Takes the text of all cases that the provider gives in this JVM when it is called again, if that is known. */
    ProcessState(Supplier<Optional<String>> allCases) { this(allCases, false); }

    private ProcessState(Supplier<Optional<String>> allCases, boolean keepsResources) {
        this.allCases = allCases;
        this.keepsResources = keepsResources;
    }

    /** Is for a provider that is not called again. Any word of its cases may then be random, or name a server or a file that it has made. */
    static ProcessState ofOneCall(String allCases) { return new ProcessState(() -> Optional.of(allCases), true); }

    /** Returns the words of a text that seem to come from the variables of this process. */
    static List<String> fromVariables(String text) {
        Set<String> values = System.getenv().entrySet().stream().filter(variable -> !variable.getKey().matches("HOST(NAME)?|SHLVL"))
            .flatMap(variable -> Stream.of(variable.getValue().split("[,:]"))).map(String::trim).filter(value -> !value.isEmpty())
            .collect(Collectors.toSet());
        return Values.words(text).stream()
            .filter(word -> values.contains(word) || values.stream().anyMatch(value -> value.length() >= MIN_EMBEDDED && word.contains(value)))
            .collect(Collectors.toList());
    }

    /** Takes the texts of an argument in the build's JVM and in this one. */
    boolean explains(String given, String own, List<String> fromVariables) {
        List<String> lacking = without(given, own);
        List<String> gained = without(own, given);
        boolean mayBeResource = keepsResources && !given.equals(own) && (own.contains("/") || !gained.isEmpty());
        if (gained.isEmpty() && !mayBeResource) {
            return false;
        }
        Optional<List<String>> ofCases = allCases.get().map(Values::words);
        if (lacking.stream().anyMatch(word -> fromVariables.contains(word) || ofCases.isPresent() && isOfAnotherCase(word, ofCases.get()))) {
            return false;
        }
        if (mayBeResource || gained.stream().anyMatch(word -> hasHostName(word) || word.matches(GENERATED))) {
            return true;
        }
        String instance = "(.*\\D)?" + System.getenv("ZOOBREAK_INSTANCE") + "(\\D.*)?";
        return ofCases.isPresent() && !ofCases.get().containsAll(lacking)
            && gained.stream().anyMatch(word -> word.matches(instance) || !ofCases.get().contains(word));
    }

    /** Two digits may be the minutes of a time. */
    private static boolean isOfAnotherCase(String word, List<String> ofCases) { return ofCases.contains(word) && !word.matches("\\d\\d"); }

    private static List<String> without(String text, String other) {
        List<String> words = new ArrayList<>(Values.words(text));
        Values.words(other).forEach(words::remove);
        return words;
    }

    private static boolean hasHostName(String word) {
        try {
            InetAddress host = InetAddress.getLocalHost();
            return word.contains(host.getHostName()) || word.contains(host.getHostAddress());
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
