package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static com.jitrace.chain.proof.ProofJsonReader.child;
import static com.jitrace.chain.proof.ProofJsonReader.children;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.SaltedOpening;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the records of an exported site: answers, and passports by the steps of docs/spec/passports.md. */
public final class ExportedSiteVerifier {
    public static final String SETTINGS = "/static/chain.json";
    private static final List<String> LAYERS = List.of("model", "batch", "item");

    private final FileSet site;
    private final CheckpointSigners signers;
    private final Set<Hash> schemas = new HashSet<>();

    public ExportedSiteVerifier(FileSet site, String chainId) throws IOException {
        this.site = site;
        this.signers = CheckpointSigners.of(site.json(SETTINGS)).expecting(chainId);
    }

    /** Where a site has the file for a code, or for {@code gtin/lot}. */
    public static String path(String name) {
        String hash = Hash.over(("jitrace/v1/site\n" + name).getBytes(UTF_8)).hex();
        return "/records/" + hash.substring(0, 2) + "/" + hash.substring(2) + ".json";
    }

    public CheckpointSigners signers() {
        return signers;
    }

    public VerdictProofVerifier.Proved item(PrintedItemLabel label) throws IOException {
        CanonicalJson record = record(label.code());
        CanonicalJson answer = child(record, "answer");
        VerdictProofVerifier.Proved proved = VerdictProofVerifier.check(signers, answer, label);
        require(!Set.of("unknown", "mistyped").contains(proved.status()), "code: its record is not of an issued item");
        String product = child(child(child(answer, "proof"), "state"), "value").text("product");
        passport(
                record,
                answer.text("gtin"),
                List.of("", child(answer, "lot").optionalText("label").orElse(""), answer.text("item")),
                Optional.of(product));
        return proved;
    }

    /**
     * @param lot "" for the model
     * @param product its id on the chain, if codes with this GTIN show it
     */
    public void goods(String gtin, String lot, Optional<String> product) throws IOException {
        int layers = passport(record(gtin + "/" + lot), gtin, List.of("", lot, ""), product);
        require(layers > 0, "passport: there is none");
    }

    private CanonicalJson record(String name) throws IOException {
        return LooseJsonReader.read(site.find(path(name)).orElseThrow(() -> new ProofFailedException("no record")));
    }

    /** Returns the number of layers; {@code subjects} has what each kind of layer must be of. */
    private int passport(CanonicalJson record, String gtin, List<String> subjects, Optional<String> product)
            throws IOException {
        List<CanonicalJson> layers = children(record, "passport");
        int before = -1;
        for (CanonicalJson layer : layers) {
            CanonicalJson header = ProofJsonReader.embedded(layer, "header");
            CanonicalJson anchor = child(signers.included(child(layer, "entry")), "body");
            require(
                    MerkleLogTree.includes(
                            Hash.hex(anchor.text("lotCommit")),
                            layer.whole("size"),
                            layer.whole("index"),
                            MerkleLogTree.leafHash(header.canonical()),
                            ProofJsonReader.path(layer, "path")),
                    "passport: its header is not on the chain");
            int level = LAYERS.indexOf(header.text("granularity"));
            require(
                    level > before
                            && header.text("gtin").equals(gtin)
                            && header.text("of").equals(subjects.get(level))
                            && product.stream().allMatch(anchor.text("product")::equals),
                    "passport: it is of other goods");
            before = level;
            SaltedOpening values = new SaltedOpening(
                    ProofJsonReader.salt(layer.text("salt")),
                    layer.text("values").getBytes(UTF_8));
            require(
                    values.commitment().hex().equals(child(header, "groups").text("PUBLIC")),
                    "passport: the brand stated other values");
            schema(Hash.hex(header.text("schema")));
        }
        return layers.size();
    }

    private void schema(Hash hash) throws IOException {
        if (!schemas.contains(hash)) {
            require(
                    Hash.over(site.read("/static/" + hash.hex() + ".json")).equals(hash),
                    "passport: its schema was changed");
            schemas.add(hash);
        }
    }
}
