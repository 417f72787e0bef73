package com.jitrace.chain.cli;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static com.jitrace.chain.proof.ProofJsonReader.child;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.ExportedSiteVerifier;
import com.jitrace.chain.proof.FileSet;
import com.jitrace.chain.proof.LooseJsonReader;
import com.jitrace.chain.proof.PrintedItemLabel;
import com.jitrace.chain.proof.ProofFailedException;
import com.jitrace.chain.proof.PublishedFactVerifier;
import com.jitrace.chain.proof.TiledLogReader;
import com.jitrace.chain.proof.VerdictProofVerifier;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;

/** The entry point of jitrace-checker.jar, one file that needs only Java (docs/protect/checking.md). It finds out what it was given and checks that. */
public final class Checker {
    private static final int NOT_PROVED = 1;
    private static final int WRONG_ARGUMENTS = 2;
    private static final int UNREADABLE = 3;
    private static final Duration ANSWER_AGE_MAX = Duration.ofMinutes(10);

    private final CheckerArguments arguments;
    private final PrintStream out;
    private final String chainId;

    private Checker(CheckerArguments arguments, PrintStream out) throws IOException {
        this.arguments = arguments;
        this.out = out;
        this.chainId = expectedChain(arguments.chains, out);
    }

    public static void main(String[] words) {
        System.exit(run(List.of(words), System.out));
    }

    /** Returns the exit code. */
    public static int run(List<String> words, PrintStream out) {
        CheckerArguments arguments = new CheckerArguments();
        CommandLine parser = new CommandLine(arguments).setExpandAtFiles(false);
        try {
            if (parser.parseArgs(words.toArray(String[]::new)).isUsageHelpRequested()) {
                parser.usage(out);
            } else {
                new Checker(arguments, out).check();
            }
            return 0;
        } catch (CommandLine.ParameterException e) {
            out.println(oneLine(e));
            parser.usage(out);
            return WRONG_ARGUMENTS;
        } catch (CheckerArguments.Wrong e) {
            out.println(e.getMessage());
            return WRONG_ARGUMENTS;
        } catch (ProofFailedException
                | DossierZip.Wrong
                | MalformedStatementException
                | IllegalArgumentException
                | IllegalStateException
                | ArithmeticException e) {
            out.println("not proved: " + oneLine(e));
            return NOT_PROVED;
        } catch (NoSuchFileException e) {
            out.println("unreadable: " + oneLine(e) + " is not there");
        } catch (IOException | UncheckedIOException e) {
            out.println("unreadable: " + oneLine(e));
        } catch (OutOfMemoryError e) {
            out.println(
                    "unreadable: too large for the memory. Raise java -Xmx, begin with --since, or use chain.jar verify.");
        }
        return UNREADABLE;
    }

    /** Messages quote what was checked, which must not write a result of its own on the terminal. */
    private static String oneLine(Exception e) {
        return String.valueOf(e.getMessage()).replaceAll("\\p{Cc}", " ");
    }

    private static String expectedChain(List<String> sources, PrintStream out) throws IOException {
        Set<String> named = new HashSet<>();
        for (String source : sources) {
            boolean published = UrlChainSource.isAddress(source);
            String hash = (published
                            ? new String(origin(source).read("/.well-known/jitrace-chain.txt"), UTF_8)
                            : source)
                    .strip()
                    .toLowerCase(Locale.ROOT);
            if (!Hash.isHex(hash) && published) {
                throw new IOException(source + " gives no hash of 64 hex digits");
            } else if (!Hash.isHex(hash)) {
                throw new CheckerArguments.Wrong(source + " is no hash of 64 hex digits");
            }
            out.println("expected chain " + hash + (published ? ", says " + source : ""));
            named.add(hash);
        }
        require(named.size() == 1, "these are different chains");
        return named.iterator().next();
    }

    private static UrlChainSource origin(String address) {
        return UrlChainSource.direct(URI.create(address).resolve("/").toString());
    }

    private static FileSet filesAt(String place) {
        return UrlChainSource.isAddress(place) ? UrlChainSource.direct(place) : new FolderFiles(Path.of(place));
    }

    private void check() throws IOException, DossierZip.Wrong {
        String what = arguments.what;
        if (UrlChainSource.isAddress(what)) {
            address(what);
        } else if (Files.isDirectory(Path.of(what))) {
            folder(new FolderFiles(Path.of(what)));
        } else if (!what.toLowerCase(Locale.ROOT).endsWith(".zip")) {
            saved(LooseJsonReader.readAnswer(FolderFiles.bytes(Path.of(what))));
        } else if (ExportVerifier.isExport(Path.of(what))) {
            try (FileSystem zip = FileSystems.newFileSystem(Path.of(what))) {
                export(new FolderFiles(zip.getPath("/")));
            }
        } else {
            dossier(Path.of(what));
        }
    }

    private void address(String address) throws IOException {
        String path = URI.create(address).getRawPath();
        Optional<PrintedItemLabel> label = PrintedItemLabel.inPath(path);
        if (label.isEmpty()) {
            new ChainLogVerifier(chainId, out).check(UrlChainSource.direct(address), arguments);
            return;
        }
        arguments.allowOnly();
        FileSet server = origin(address);
        if (server.find(ExportedSiteVerifier.SETTINGS).isPresent()) {
            onSite(server, label.get());
            return;
        }
        String json = path + "?format=json";
        CanonicalJson answer = ProofFailedException.at(json, () -> LooseJsonReader.readAnswer(server.read(json)));
        CheckpointSigners signers = CheckpointSigners.of(server).expecting(chainId);
        VerdictProofVerifier.Proved proved = VerdictProofVerifier.check(signers, answer, label.get());
        proved.asOf()
                .map(block -> Duration.ofMillis(System.currentTimeMillis() - block.time())
                        .abs())
                .ifPresent(age -> require(
                        age.compareTo(ANSWER_AGE_MAX) < 0,
                        "age: the block is " + age.toMinutes() + " minutes from this clock"));
        PublishedFactVerifier.checkFiles(server, answer);
        print(signers, label.get(), proved);
    }

    private void folder(FolderFiles folder) throws IOException {
        if (folder.has(TiledLogReader.CHECKPOINT)) {
            new ChainLogVerifier(chainId, out).check(folder, arguments);
        } else if (folder.has(ExportVerifier.GENESIS)) {
            export(folder);
        } else {
            throw new CheckerArguments.Wrong(
                    "This folder is no export and no mirror. Give a dossier as its ZIP, and a node's folder to chain.jar verify.");
        }
    }

    private void saved(CanonicalJson file) throws IOException {
        arguments.allowOnly("--from", "--code");
        boolean complete = file.get("answer").isPresent();
        CheckpointSigners signers = complete
                ? CheckpointSigners.of(file)
                : CheckpointSigners.of(
                        filesAt(
                                arguments.from.orElseThrow(
                                        () -> new CheckerArguments.Wrong(
                                                "This answer does not contain the genesis. Add --from with the address of its installation."))));
        PrintedItemLabel label = PrintedItemLabel.typed(
                file.optionalText("gtin").orElse(""), arguments.code.orElseGet(() -> file.text("code")));
        print(
                signers,
                label,
                VerdictProofVerifier.check(signers.expecting(chainId), complete ? child(file, "answer") : file, label));
    }

    private void onSite(FileSet files, PrintedItemLabel label) throws IOException {
        ExportedSiteVerifier site = new ExportedSiteVerifier(files, chainId);
        print(site.signers(), label, site.item(label));
    }

    private void print(CheckpointSigners signers, PrintedItemLabel label, VerdictProofVerifier.Proved proved) {
        signers.newest().ifPresent(checkpoint -> out.println(checkpoint.summary()));
        String name = child(child(proved.answer(), "proof"), "serial")
                .optionalText("name")
                .map(serial -> serial.replaceAll("[^!-~]", "?"))
                .orElse(label.code().replaceAll("\\W", "?"));
        out.println("proved: " + name + " is " + proved.status());
        proved.asOf()
                .ifPresent(block ->
                        out.println("as of block " + block.height() + ", " + Instant.ofEpochMilli(block.time())));
        CheckerItemTexts.of(proved).forEach(out::println);
    }

    private void export(FolderFiles folder) throws IOException {
        arguments.allowOnly("--from", "--code");
        Optional<FileSet> served = arguments.from.map(Checker::filesAt);
        FileSet siteFiles = served.orElse(new FolderFiles(folder.at("/site")));
        Optional<String> code = arguments.code;
        if (code.isPresent()) {
            onSite(siteFiles, PrintedItemLabel.typed("", code.get()));
            return;
        }
        ExportVerifier export = new ExportVerifier(folder);
        CheckpointSigners signers = export.signers().expecting(chainId);
        Optional<ExportedSiteVerifier> site = served.isPresent() || folder.has("/site")
                ? Optional.of(new ExportedSiteVerifier(siteFiles, chainId))
                : Optional.empty();
        String proved = export.proofs() + " entries, " + export.files() + " files, " + export.codes(site) + " codes";
        if (site.isPresent()) {
            proved += " with their records on the site, " + export.passports(site.get())
                    + " passports of models and lots";
        }
        out.println(signers.newest()
                .orElseThrow(() -> new ProofFailedException("the export has no entries"))
                .summary());
        out.println("proved: " + proved);
        out.println("not checked: tables, links, hidden codes, scripts, and that nothing was left out");
    }

    private void dossier(Path zip) throws IOException, DossierZip.Wrong {
        arguments.allowOnly();
        DossierVerifier.Sound sound = new DossierVerifier(DossierZip.read(zip)).check();
        require(sound.chainId().equals(chainId), "genesis: this is chain " + sound.chainId());
        out.println(sound.checkpoint().summary());
        out.println("proved: " + sound.entries() + " entries, " + sound.records() + " records, " + sound.documents()
                + " documents in the dossier of " + sound.of());
        out.println("not checked: that nothing was left out");
    }
}
