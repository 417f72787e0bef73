package com.jitrace.chain.cli;

import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.ValidatorEpochReport;
import com.jitrace.chain.node.EpochDocumentDrafter;
import com.jitrace.chain.node.EpochReportSigner;
import com.jitrace.chain.wiring.KeySeedFile;
import com.jitrace.chain.wiring.StoppedNodeFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The operators' commands for a height that cannot get a certificate: {@code report} on every validator, {@code settle} to draft the document of
 * the next epoch, {@code approve} for the operators' signatures, {@code install} on every node. Results go to {@code out}, explanations to {@code
 * words}. Exit code 0 done, 1 refused, 3 not readable.
 */
final class StuckBlockSettlementCommands {
    private static final int REFUSED = 1;
    private static final int NOT_READABLE = 3;

    private final PrintStream out;
    private final PrintStream words;

    StuckBlockSettlementCommands(PrintStream out, PrintStream words) {
        this.out = out;
        this.words = words;
    }

    /** An exception means that a file has the wrong form. */
    @FunctionalInterface
    private interface Work {
        int run() throws IOException;
    }

    private int readable(Work work) {
        try {
            return work.run();
        } catch (IOException | MalformedStatementException | IllegalStateException | IllegalArgumentException e) {
            words.println("not readable: " + e.getMessage());
            return NOT_READABLE;
        }
    }

    private int refused(String why) {
        words.println("refused: " + why);
        return REFUSED;
    }

    /** Prints {@code {"block"?,"report"}}. From now on this validator votes only in the next epoch. */
    int report(Path folder) {
        return readable(() -> {
            try (StoppedNodeFolder node = StoppedNodeFolder.open(folder)) {
                EpochReportSigner.Result result = node.report();
                if (result instanceof EpochReportSigner.Refused refused) {
                    return refused(refused.why());
                }
                EpochReportSigner.Reported reported = (EpochReportSigner.Reported) result;
                ValidatorEpochReport report = reported.report();
                print(CanonicalJson.EMPTY
                        .withText(
                                "block",
                                reported.waiting().map(b -> Base64.getEncoder().encodeToString(b)))
                        .with("report", report.json()));
                words.println(report.voter().name() + " reports from height " + report.height() + ", epoch "
                        + report.epoch() + ", "
                        + report.voted().map(t -> "voted for size " + t.size()).orElse("no vote")
                        + "; it votes no more in this epoch");
                return 0;
            }
        });
    }

    /** @param given files with reports, and vkeys of new validators */
    int settle(Path folder, List<String> given) {
        return readable(() -> {
            List<ValidatorEpochReport> reports = new ArrayList<>();
            List<byte[]> bodies = new ArrayList<>();
            List<VerificationKey> set = new ArrayList<>();
            for (String argument : given) {
                Optional<VerificationKey> newcomer = VerificationKey.parse(argument);
                if (newcomer.isPresent()) {
                    set.add(newcomer.get());
                    continue;
                }
                CanonicalJson file = read(Path.of(argument));
                ValidatorEpochReport report = ValidatorEpochReport.of(object(file, "report"));
                reports.add(report);
                set.add(report.next());
                file.optionalText("block").map(Base64.getDecoder()::decode).ifPresent(bodies::add);
            }
            try (StoppedNodeFolder node = StoppedNodeFolder.open(folder)) {
                EpochDocumentDrafter.Result result = EpochDocumentDrafter.draft(node.archive(), reports, bodies, set);
                if (result instanceof EpochDocumentDrafter.Refused refused) {
                    return refused(refused.why());
                }
                EpochDocument document = ((EpochDocumentDrafter.Drafted) result).document();
                print(document.json());
                tell("drafted", document);
                return 0;
            }
        });
    }

    /** Prints the document with one more operator's signature. */
    int approve(Path file, Path seed, String operator) {
        return readable(() -> {
            EpochDocument document = EpochDocument.of(read(file));
            tell("signing as " + operator, document);
            print(document.signedBy(operator, KeySeedFile.read(seed)).json());
            return 0;
        });
    }

    int install(Path file, Path folder) {
        return readable(() -> {
            EpochDocument document = EpochDocument.of(read(file));
            try (StoppedNodeFolder node = StoppedNodeFolder.open(folder)) {
                Optional<String> fault = node.install(document);
                if (fault.isPresent()) {
                    return refused(fault.get());
                }
                tell("installed", document);
                return 0;
            }
        });
    }

    private void tell(String what, EpochDocument document) {
        words.println(what + ": epoch " + document.epoch() + " of chain " + document.chain());
        words.println("  height " + document.height()
                + (document.block().isPresent() ? ": the block that was voted for is adopted" : ": free"));
        words.println("  reported: "
                + String.join(
                        ", ",
                        document.reports().stream().map(r -> r.voter().name()).toList())
                + "; who is missing there is gone for good, or lies");
        words.println("  validators from then on: "
                + String.join(
                        ", ",
                        document.set().validators().stream()
                                .map(VerificationKey::name)
                                .toList()) + "; "
                + document.set().quorum()
                + " must sign");
    }

    private void print(CanonicalJson object) {
        out.println(new String(object.canonical(), StandardCharsets.UTF_8));
    }

    private static CanonicalJson read(Path file) throws IOException {
        return CanonicalJson.parse(Files.readString(file).strip().getBytes(StandardCharsets.UTF_8));
    }

    private static CanonicalJson object(CanonicalJson file, String name) {
        if (file.get(name).orElse(file) instanceof CanonicalJson object) {
            return object;
        }
        throw new IllegalStateException("no " + name + " in it");
    }
}
