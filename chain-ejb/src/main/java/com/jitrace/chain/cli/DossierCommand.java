package com.jitrace.chain.cli;

import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.ProofFailedException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code verify DOSSIER.zip [hash of the genesis]}: verifies the dossier of an item, or an organisation's export, and prints what is proved and what is not. */
record DossierCommand(Path zip, Optional<String> genesis, PrintStream out) {
    private static final String HASH = "[0-9a-f]{64}";

    /** Empty if the arguments do not name a ZIP file. */
    static Optional<DossierCommand> of(List<String> arguments, PrintStream out) {
        boolean pack = !arguments.isEmpty()
                && arguments.get(0).toLowerCase(Locale.ROOT).endsWith(".zip");
        boolean rest = arguments.size() == 1
                || arguments.size() == 2
                        && arguments.get(1).toLowerCase(Locale.ROOT).matches(HASH);
        return pack && rest
                ? Optional.of(new DossierCommand(
                        Path.of(arguments.get(0)),
                        arguments.stream().skip(1).findFirst().map(hash -> hash.toLowerCase(Locale.ROOT)),
                        out))
                : Optional.empty();
    }

    int run() {
        try {
            if (ExportVerifier.isExport(zip)) {
                try (FileSystem files = FileSystems.newFileSystem(zip)) {
                    report(new ExportVerifier(new FolderFiles(files.getPath("/"))));
                }
            } else {
                DossierZip dossier = DossierZip.read(zip);
                report(new DossierVerifier(dossier).check());
                // anybody can change the summary, so it must not steer the terminal or pass for a result
                dossier.summary()
                        .lines()
                        .forEach(line -> out.println(
                                "stated, not proved: " + line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ")));
            }
        } catch (DossierZip.Wrong | ProofFailedException e) {
            out.println("refused: " + e.getMessage());
            return VerifyCommand.CORRUPT;
        } catch (IOException e) {
            out.println("unreadable: " + e.getMessage());
            return VerifyCommand.UNREADABLE;
        }
        if (genesis.isEmpty()) {
            out.println("not compared: the genesis; give its hash, from elsewhere, as a further argument");
        }
        return VerifyCommand.SOUND;
    }

    private void reportChain(String chainId) throws DossierZip.Wrong {
        if (genesis.isPresent() && !genesis.get().equals(chainId)) {
            throw new DossierZip.Wrong("genesis.json", "its hash is " + chainId + ", not " + genesis.get());
        }
        out.println("chain " + chainId);
    }

    private void report(ExportVerifier export) throws DossierZip.Wrong, IOException {
        long proofs = export.proofs();
        reportChain(export.signers().genesis().chainId());
        out.println("sound: an export with " + proofs + " proofs, each to a log that a quorum signed");
        export.signers().newest().ifPresent(last -> out.println(last.summary()));
        out.println("not proved: its tables, codes and files, and that no entry was left out");
    }

    private void report(DossierVerifier.Sound sound) throws DossierZip.Wrong {
        reportChain(sound.chainId());
        CheckpointSigners.Signed signed = sound.checkpoint();
        out.println("sound: the pack of " + sound.of() + ", " + sound.files() + " files as the manifest names them");
        out.println("proved: " + sound.entries() + " entries are in the log of " + signed.size() + " leaves that "
                + signed.certificate().signers(signed.set()).size()
                + " validators signed, a quorum of the genesis or of its successors");
        out.println("proved: " + sound.records()
                + " records are the ones that these entries name; what is sealed in them" + " is fixed and not shown");
        out.println("proved: " + sound.documents() + " documents are the ones that entries, records or documents name");
        out.println(signed.summary());
        out.println("not proved: that no entry, record or document was left out, and that the thing in hand is the one"
                + " its code was made for");
    }
}
