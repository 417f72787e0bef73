package com.jitrace.chain.cli;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The command line of jitrace-checker.jar. */
record CheckerArguments(String what, List<String> chains, Map<String, String> options) {
    private static final String USAGE = """
java -jar jitrace-checker.jar <what> --chain <hash or address>... [option]...
  <what>    the address of an item or an installation, a saved proof or answer, a dossier, an export or a mirror
  --chain   the hash of the chain that you expect, or a site that publishes it; all must agree
  --from    for a saved answer: its installation or a mirror; for an export: where its site is served
  --code    for a saved answer or an export's site: the one code to check
  --since   for an installation or mirror: a checkpoint that you trust, as a file or SIZE:ROOT
  --mirror  for an installation: the folder that keeps a copy of its log
exit code 0 proved, 1 not proved, 2 wrong arguments, 3 not readable""";

    /** The message says what to type instead. */
    static final class Wrong extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Wrong(String advice) {
            super(advice);
        }
    }

    static CheckerArguments parse(List<String> words) {
        List<String> places = new ArrayList<>();
        List<String> chains = new ArrayList<>();
        Map<String, String> options = new TreeMap<>();
        for (Iterator<String> each = words.iterator(); each.hasNext(); ) {
            String word = each.next();
            if (!word.startsWith("-")) {
                places.add(word);
            } else if (!each.hasNext()
                    || !word.matches("--(chain|from|code|since|mirror)")
                    || options.containsKey(word)) {
                throw new Wrong(USAGE);
            } else if (word.equals("--chain")) {
                chains.add(each.next());
            } else {
                options.put(word, each.next());
            }
        }
        if (places.size() != 1 || chains.isEmpty()) {
            throw new Wrong(USAGE);
        }
        return new CheckerArguments(places.getFirst(), chains, options);
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /** An option that was ignored would look like a check that passed. */
    void allowOnly(String... names) {
        for (String name : options.keySet()) {
            if (!List.of(names).contains(name)) {
                throw new Wrong(name + " does not apply here.\n" + USAGE);
            }
        }
    }
}
