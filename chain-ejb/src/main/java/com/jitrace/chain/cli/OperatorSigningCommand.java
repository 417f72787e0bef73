package com.jitrace.chain.cli;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.entry.OperatorApproval;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.wiring.KeySeedFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code approve}: an operator signs statements on a machine of its own. Reads {@code {"chain":…,"s":[{"body":…,"t":…}]}}, shows every statement,
 * and prints one signature per line (base64) in the same order. Exit code 0, or 3 if the file cannot be read as such.
 */
final class OperatorSigningCommand {
    private static final int NOT_READABLE = 3;
    private static final String ANY_NAME = "signer";

    private OperatorSigningCommand() {}

    static int run(Path file, Path seed, PrintStream signatures, PrintStream words) {
        try {
            CanonicalJson asked = CanonicalJson.parse(
                    Files.readString(file).strip().getBytes(java.nio.charset.StandardCharsets.UTF_8));
            SecretKey secret = KeySeedFile.read(seed);
            String chain = asked.text("chain");
            List<String> lines = new ArrayList<>();
            for (GovernanceStatement statement : statements(asked)) {
                words.println("signing for chain " + chain + ": " + statement.type() + " " + statement.body());
                GovernanceStatement signed =
                        GovernanceOperatorSet.sign(statement.withApprovals(List.of()), chain, ANY_NAME, secret);
                for (OperatorApproval approval : signed.approvals()) {
                    lines.add(approval.sig());
                }
            }
            lines.forEach(signatures::println);
            return 0;
        } catch (IOException | MalformedStatementException | IllegalStateException e) {
            words.println("not signed: " + e.getMessage());
            return NOT_READABLE;
        }
    }

    private static List<GovernanceStatement> statements(CanonicalJson asked) {
        if (!(asked.get("s").orElse(Json.whole(0)) instanceof Json.Array rows)) {
            throw new IllegalStateException("the file has no statements");
        }
        List<GovernanceStatement> found = new ArrayList<>();
        for (Json row : rows.values()) {
            if (row instanceof CanonicalJson object
                    && object.get("body").orElse(row) instanceof CanonicalJson body
                    && Statement.parse(object.text("t"), body) instanceof GovernanceStatement governed) {
                found.add(governed);
            } else {
                throw new IllegalStateException("operators do not sign this: " + row);
            }
        }
        return found;
    }
}
