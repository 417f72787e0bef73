package com.jitrace.app.organisation.account;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The people of one organisation, to be found by what a colleague writes into a list. It includes those who are disabled. */
public final class PersonDirectory {
    public record Person(String accountId, String login, String name, Set<Role> roles, boolean disabled) {}

    private final List<Person> all = new ArrayList<>();
    private final Map<String, List<Person>> byLogin = new HashMap<>();
    private final Map<String, List<Person>> byName = new HashMap<>();

    PersonDirectory(List<Account> accounts) {
        accounts.stream().filter(account -> !account.closed()).forEach(this::add);
    }

    private void add(Account account) {
        // the sign-in name of a person of an identity provider ends with # and a hash
        String login = account.login().replaceFirst("#[0-9a-f]+$", "");
        Person person = new Person(account.id(), login, account.displayName(), account.roles(), account.disabled());
        all.add(person);
        byLogin.computeIfAbsent(key(login), first -> new ArrayList<>()).add(person);
        // people can often change their name at their identity provider, and could then take a colleague's
        if (!account.federated()) {
            byName.computeIfAbsent(key(account.displayName()), first -> new ArrayList<>())
                    .add(person);
        }
    }

    /** Lists pad Chinese names of two characters with a blank. */
    private static String key(String text) {
        return SpellingNormaliser.plain(text).replaceAll("\\s", "").toLowerCase(Locale.ROOT);
    }

    /** Those with this sign-in name, or else those with this name. */
    public List<Person> called(String text) {
        return List.copyOf(byLogin.getOrDefault(key(text), byName.getOrDefault(key(text), List.of())));
    }

    public List<Person> having(Role role) {
        return all.stream().filter(person -> person.roles().contains(role)).toList();
    }
}
