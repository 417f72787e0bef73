package com.jitrace.chain.entry;

import java.util.Locale;
import java.util.Optional;

/**
 * Parts that are counted, without codes of their own: they arrive, leave, or go to another party. The author's stock of a lot is never negative.
 *
 * @param to the receiving party; present exactly for {@link Flow#OVER}
 */
public record CountedPartsStatement(String lot, Flow flow, long qty, Optional<String> to, EventDetails details)
        implements GoodsEventStatement {
    static final String TYPE = "stock";

    /** The direction. The written form is the lower-case name. */
    public enum Flow {
        IN,
        OUT,
        OVER;

        String written() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Flow read(String written) {
            for (Flow flow : values()) {
                if (flow.written().equals(written)) {
                    return flow;
                }
            }
            throw MalformedStatementException.form("no flow of stock: " + written);
        }
    }

    public CountedPartsStatement {
        ValueFormatChecks.id(lot);
        ValueFormatChecks.between("qty", qty, 1, ChainLimits.NUMBER_MAX);
        to.ifPresent(ValueFormatChecks::id);
        if (to.isPresent() != (flow == Flow.OVER)) {
            throw MalformedStatementException.form("stock has an addressee exactly if it is handed over");
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.STOCK;
    }

    @Override
    public long touches() {
        return 1;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(CanonicalJson.EMPTY)
                .with("flow", flow.written())
                .with("lot", lot)
                .with("qty", qty)
                .withText("to", to);
    }

    static CountedPartsStatement read(JsonFieldReader f) {
        return new CountedPartsStatement(
                f.id("lot"),
                Flow.read(f.text("flow")),
                f.whole("qty", 1, ChainLimits.NUMBER_MAX),
                f.optional("to", ValueFormatChecks::id),
                EventDetails.read(f));
    }
}
