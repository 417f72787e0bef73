package com.jitrace.chain.simulation;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A deliberate mistake in one place of the product's code. The simulation must find it.
 *
 * @param name a short description
 * @param file path below com/jitrace/chain
 * @param text the code to replace; it must occur exactly once in the file
 * @param instead the faulty code
 * @param promises the guarantees that the mistake may break; the simulation must report one of them
 */
public record PlantedBug(String name, String file, String text, String instead, Set<Promise> promises) {
    private static final Path SOURCES = Path.of("src/main/java/com/jitrace/chain");

    public static PlantedBug bug(String name, String file, String text, String instead, Promise... promises) {
        return new PlantedBug(name, file, text, instead, Set.of(promises));
    }

    /** All mistakes for a chain with one validator. */
    static List<PlantedBug> all() {
        return List.of(
                bug(
                        "a block counts before it is synced",
                        "adapter/segment/FrameLog.java",
                        "        write(first, payload);\n        sync();\n",
                        "        write(first, payload);\n",
                        Promise.C4,
                        Promise.C12),
                bug(
                        "a vote leaves the watermark where it was",
                        "node/BlockPipeline.java",
                        "blocks.append(block.firstIndex(), body, mark)",
                        "blocks.append(block.firstIndex(), body)",
                        Promise.C12),
                bug(
                        "no sync of the watermark's bytes",
                        "adapter/segment/WatermarkFile.java",
                        "            out.sync();\n",
                        "",
                        Promise.C12),
                bug(
                        "no sync of the folder after the watermark's rename",
                        "adapter/segment/WatermarkFile.java",
                        "        disk.rename(next, file);\n        disk.syncFolder(folder);\n",
                        "        disk.rename(next, file);\n",
                        Promise.C12),
                bug(
                        "no sync of the folder after a new segment's rename",
                        "adapter/segment/FrameLog.java",
                        "        disk.rename(unfinished, file);\n        disk.syncFolder(folder);\n",
                        "        disk.rename(unfinished, file);\n",
                        Promise.C4,
                        Promise.C12),
                bug(
                        "what was read at the start is not made durable",
                        "adapter/segment/FrameLog.java",
                        "        file.sync();\n        allocated = file.size();\n",
                        "        allocated = file.size();\n",
                        Promise.C4,
                        Promise.C12),
                bug(
                        "a checksum is not compared",
                        "adapter/segment/FrameFileReader.java",
                        "if (checksum(frame.array()) != frame.getInt(4)) {",
                        "if (frame.capacity() < HEAD_BYTES) {",
                        Promise.values()),
                bug(
                        "the watermark is not compared with the log",
                        "adapter/segment/SegmentBlockStore.java",
                        "whole + dropped < signed",
                        "whole + dropped < 0",
                        Promise.C3,
                        Promise.C4,
                        Promise.C6,
                        Promise.C12),
                bug(
                        "a failed write is only logged",
                        "node/BlockProposalVoteDecider.java",
                        "chain.halt(\"writing height \" + nextHeight() + \" failed: \" + cause.getMessage());",
                        "",
                        Promise.C12),
                bug(
                        "the own block is trusted without comparing the bytes",
                        "node/CertifiedChain.java",
                        "\n                && Arrays.equals(c.body(), body.bytes()));",
                        "\n                && body.bytes().length > 0);",
                        Promise.C3,
                        Promise.C8,
                        Promise.C12),
                bug(
                        "a stranger may propose",
                        "block/BlockValidation.java",
                        "inForce.set().named(header.proposer()).isEmpty()",
                        "inForce.set().named(header.proposer()).isEmpty() && header.proposer().isEmpty()",
                        Promise.C2),
                bug(
                        "time may stand still",
                        "block/BlockValidation.java",
                        "header.time() <= parent.time()",
                        "header.time() < parent.time()",
                        Promise.C3),
                bug(
                        "the state root is not compared",
                        "block/BlockValidation.java",
                        "if (!executed.header().equals(header)) {",
                        "if (executed.header().height() != header.height()) {",
                        Promise.C3,
                        Promise.C8,
                        Promise.C12),
                bug(
                        "a signature is not verified",
                        "ledger/Ledger.java",
                        "unless(signatures.signed(batch, key)",
                        "unless(signatures.signed(batch, key) || time > 0",
                        Promise.C2),
                bug(
                        "a nonce is not remembered",
                        "ledger/Ledger.java",
                        "            overlay.remember(header.author(), header.nonce(), header.notAfter());\n",
                        "",
                        Promise.C2,
                        Promise.C5),
                bug(
                        "a batch may come too late",
                        "ledger/Ledger.java",
                        "unless(time <= header.notAfter()",
                        "unless(time <= header.notAfter() + 60_000",
                        Promise.C2),
                bug(
                        "a refused batch leaves its changes behind",
                        "ledger/Ledger.java",
                        "new EntryContext(overlay, header.chain()",
                        "new EntryContext(block, header.chain()",
                        Promise.C2,
                        Promise.C8,
                        Promise.C12),
                bug(
                        "one code more than the licence grants",
                        "ledger/ProductLotAndBatchRules.java",
                        "issued <= licence.whole(\"granted\")",
                        "issued <= licence.whole(\"granted\") + 1",
                        Promise.C14),
                bug(
                        "a wrong carry in the log's frontier",
                        "merkle/MerkleLogFrontier.java",
                        "hash = MerkleLogTree.nodeHash(open.remove(open.size() - 1), hash);",
                        "hash = MerkleLogTree.nodeHash(hash, open.remove(open.size() - 1));",
                        Promise.C3),
                bug("a retry gets another receipt", "node/BatchIntake.java", "outcomes.remember(", "(", Promise.C5),
                bug(
                        "an author may fill the pool",
                        "node/propose/PendingBatchPool.java",
                        "+ size > AUTHOR_BYTES_MAX",
                        "+ size > 2 * AUTHOR_BYTES_MAX",
                        Promise.C10),
                bug(
                        "the journal is emptied before the segment is synced",
                        "adapter/segment/SegmentBlockStore.java",
                        "        segments.sync();\n",
                        "",
                        Promise.C4,
                        Promise.C12),
                bug(
                        "a certificate is neither synced nor in the journal",
                        "adapter/segment/SegmentBlockStore.java",
                        "body, next, fleeting)",
                        "body, next, Optional.empty())",
                        Promise.C4,
                        Promise.C12));
    }

    /** The source of the file with the mistake. */
    public String mutant() throws IOException {
        String source = Files.readString(SOURCES.resolve(file));
        int at = source.indexOf(text);
        if (at < 0 || source.indexOf(text, at + 1) >= 0) {
            throw new AssertionError(name + ": this does not stand exactly once in " + file + ":\n" + text);
        }
        return source.replace(text, instead);
    }

    /** Compiles the file with the mistake into a folder. */
    public void compile(Path folder, String classPath) throws IOException {
        Path mutant = folder.resolve("src").resolve(file);
        Files.createDirectories(mutant.resolve(".."));
        Files.writeString(mutant, mutant(), StandardCharsets.UTF_8);
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter said = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            List<String> options =
                    List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", folder.toString(), "--release", "21");
            boolean compiled = compiler.getTask(said, files, null, options, null, files.getJavaFileObjects(mutant))
                    .call();
            if (!compiled) {
                throw new AssertionError(name + " does not compile: " + said);
            }
        }
    }
}
