package com.jitrace.chain.entry;

/**
 * An owner passes an item on. The owner signs an offer to the holder of the invite's seed; the taker accepts with the invite key and with its own
 * key.
 *
 * @param k the taker's key: raw Ed25519 public key, base64
 * @param accept the taker's two signatures
 */
public record OwnerTransferStatement(ItemReference item, String k, Offer offer, Accept accept)
        implements OwnershipStatement {
    static final String TYPE = "transfer";

    /**
     * @param invite raw Ed25519 public key, base64; the invitation carries its seed
     * @param notAfter last block time at which a block may include the transfer, milliseconds UTC
     * @param sig by the present owner's key over tag "offer" and {chain,invite,item,notAfter,q}, base64
     */
    public record Offer(String invite, long notAfter, String sig) {
        public Offer {
            ValueFormatChecks.pub(invite);
            ValueFormatChecks.between("notAfter", notAfter, 0, ChainLimits.NUMBER_MAX);
            ValueFormatChecks.sig(sig);
        }

        public byte[] signature() {
            return ValueFormatChecks.base64(sig, 64);
        }

        /** The bytes that are signed under tag "offer". */
        public static byte[] signed(String chainId, String invite, ItemReference item, long notAfter, long q) {
            return CanonicalJson.EMPTY
                    .with("chain", chainId)
                    .with("invite", invite)
                    .with("item", item.toString())
                    .with("notAfter", notAfter)
                    .with("q", q)
                    .canonical();
        }
    }

    /**
     * @param byInvite by the invite key over tag "accept" and {item,k,offer}, base64
     * @param byTaker by k over the same bytes
     */
    public record Accept(String byInvite, String byTaker) {
        public Accept {
            ValueFormatChecks.sig(byInvite);
            ValueFormatChecks.sig(byTaker);
        }

        public byte[] inviteSignature() {
            return ValueFormatChecks.base64(byInvite, 64);
        }

        public byte[] takerSignature() {
            return ValueFormatChecks.base64(byTaker, 64);
        }

        /** The bytes that are signed under tag "accept"; offerHash is the hex hash of tag "offer" and the offer's signed bytes. */
        public static byte[] signed(ItemReference item, String k, String offerHash) {
            return CanonicalJson.EMPTY
                    .with("item", item.toString())
                    .with("k", k)
                    .with("offer", ValueFormatChecks.hash(offerHash))
                    .canonical();
        }
    }

    public OwnerTransferStatement {
        ValueFormatChecks.pub(k);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .with(
                        "accept",
                        CanonicalJson.EMPTY.with("invite", accept.byInvite).with("k", accept.byTaker))
                .with("item", item.toString())
                .with("k", k)
                .with(
                        "offer",
                        CanonicalJson.EMPTY
                                .with("invite", offer.invite)
                                .with("notAfter", offer.notAfter)
                                .with("sig", offer.sig));
    }

    static OwnerTransferStatement read(JsonFieldReader f) {
        JsonFieldReader offer = new JsonFieldReader(f.object("offer"));
        JsonFieldReader accept = new JsonFieldReader(f.object("accept"));
        OwnerTransferStatement transfer = new OwnerTransferStatement(
                ItemReference.parse(f.text("item")),
                f.text("k", ValueFormatChecks::pub),
                new Offer(
                        offer.text("invite", ValueFormatChecks::pub),
                        offer.time("notAfter"),
                        offer.text("sig", ValueFormatChecks::sig)),
                new Accept(accept.text("invite", ValueFormatChecks::sig), accept.text("k", ValueFormatChecks::sig)));
        offer.end();
        accept.end();
        return transfer;
    }
}
