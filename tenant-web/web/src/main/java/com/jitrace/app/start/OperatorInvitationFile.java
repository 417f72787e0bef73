package com.jitrace.app.start;

import com.jitrace.app.governance.OperatorInvitationService;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes {@code operators/invitations.txt}, which only its owner can read. It has the links of operators who have no account yet, and of those who
 * lost their password: for these, a person adds the sign-in name on a line of its own and restarts the server.
 */
@ApplicationScoped
public class OperatorInvitationFile {
    private static final Logger LOG = Logger.getLogger(OperatorInvitationFile.class.getName());

    private static final Pattern LINE = Pattern.compile("(\\S+) \\S+[#=](\\S+)\\s*");

    private final OperatorInvitationService operatorInvitationService;
    private final ApplicationSettings settings;

    @Inject
    OperatorInvitationFile(OperatorInvitationService operatorInvitationService, ApplicationSettings settings) {
        this.operatorInvitationService = operatorInvitationService;
        this.settings = settings;
    }

    /** Writes the file while an operator needs a link, and deletes it otherwise. */
    void write() {
        Path file = settings.home().resolve("operators/invitations.txt");
        try {
            List<String> before = Files.exists(file) ? Files.readAllLines(file) : List.of();
            Map<String, String> joining = operatorInvitationService.tokens(settings.operatorName(), tokens(before));
            Set<String> asked = before.stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.contains(" ") && !joining.containsKey(line))
                    .collect(Collectors.toSet());
            Map<String, String> forgotten = operatorInvitationService.passwordTokens(asked, tokens(before));
            asked.stream()
                    .filter(login -> !forgotten.containsKey(login))
                    .forEach(login -> LOG.log(
                            Level.WARNING, "{1} names {0}, who is not an active operator", new Object[] {login, file}));
            List<String> lines = Stream.concat(
                            lines(joining, SecretLinkPurpose.INVITATION), lines(forgotten, SecretLinkPurpose.PASSWORD))
                    .toList();
            if (lines.isEmpty()) {
                Files.deleteIfExists(file);
                return;
            }
            replace(file, lines);
            LOG.log(Level.INFO, "sign-in links for operators were written to {0}", file);
        } catch (IOException e) {
            throw new UncheckedIOException("the operators' links cannot be written: " + file, e);
        }
    }

    private Stream<String> lines(Map<String, String> tokens, SecretLinkPurpose purpose) {
        return tokens.entrySet().stream()
                .map(one -> one.getKey() + " " + settings.baseUrl() + purpose.address(one.getValue()));
    }

    /** By sign-in name. Each line ends with its secret, which opens nothing for another purpose. */
    private static Map<String, String> tokens(List<String> lines) {
        return lines.stream()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2), (earlier, later) -> later));
    }

    static void replace(Path file, List<String> lines) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(draft);
        Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(
                draft, String.join("\n", lines) + "\n", StandardCharsets.UTF_8, StandardOpenOption.TRUNCATE_EXISTING);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
