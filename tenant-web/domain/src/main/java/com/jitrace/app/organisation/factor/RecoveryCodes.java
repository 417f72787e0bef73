package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.credential.SecretTokens;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Codes for the day when the other factors are lost. Each has 80 random bits, so a fast hash keeps it safe. */
@Dependent
class RecoveryCodes {
    private static final int COUNT = 10;
    private static final int LENGTH = 16;
    private static final String SIGNS = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

    private final SecondFactorRepository secondFactorRepository;

    @Inject
    RecoveryCodes(SecondFactorRepository secondFactorRepository) {
        this.secondFactorRepository = secondFactorRepository;
    }

    /** Replaces the account's codes and returns the new ones. */
    List<String> renew(String accountId, RandomGenerator random) {
        secondFactorRepository.ofAccount(accountId).stream()
                .filter(one -> one.kind() == SecondFactor.Kind.RECOVERY)
                .forEach(secondFactorRepository::delete);
        List<String> codes = Stream.generate(() -> random.ints(LENGTH, 0, SIGNS.length())
                        .mapToObj(at -> SIGNS.substring(at, at + 1))
                        .collect(Collectors.joining())
                        .replaceAll("(.{4})(?=.)", "$1-"))
                .limit(COUNT)
                .toList();
        codes.forEach(code -> secondFactorRepository.insert(
                new SecondFactor(RecoveryCodes.id(accountId, code), accountId, SecondFactor.Kind.RECOVERY, "", "")));
        return codes;
    }

    static String id(String accountId, String code) {
        return SecretTokens.sha256(accountId + " " + tidy(code));
    }

    /** A typed code without blanks and hyphens, also from a keyboard with wide digits. */
    static String tidy(String typed) {
        return Normalizer.normalize(typed, Normalizer.Form.NFKC)
                .replaceAll("[\\s-]", "")
                .toUpperCase(Locale.ROOT);
    }
}
