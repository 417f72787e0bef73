package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.KeyRevocationStatement;
import com.jitrace.chain.entry.KeyVetoStatement;
import com.jitrace.chain.entry.NewKeyStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.OperatorsChangeStatement;
import com.jitrace.chain.entry.PartyChangeStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.PublicKey;
import java.util.HashMap;
import java.util.Map;

/** Parties, keys, licences and the operators themselves. The operators approve all of it but the partners that brands admit. */
final class GovernanceRules {
    static final String OPERATORS = "operators";
    static final String VALIDATORS = "validators";

    private GovernanceRules() {}

    /** Writes the operators and validators of the genesis; this is the state before the first block. */
    static void begin(StateOverlay state, Genesis genesis) {
        CanonicalJson document = CanonicalJson.parse(genesis.canonical());
        state.put(
                OPERATORS,
                CanonicalJson.EMPTY
                        .with("operators", document.get("operators").orElseThrow())
                        .with("threshold", genesis.operatorThreshold()));
        state.put(
                VALIDATORS,
                CanonicalJson.EMPTY
                        .with("epoch", genesis.epoch())
                        .with("validators", document.get("validators").orElseThrow()));
    }

    static GovernanceOperatorSet operators(LedgerState state) {
        CanonicalJson value = state.value(OPERATORS).orElseThrow(() -> new IllegalStateException("no operators"));
        Map<String, PublicKey> keys = new HashMap<>();
        if (value.get("operators").orElseThrow() instanceof Json.Array array) {
            for (Json element : array.values()) {
                CanonicalJson operator = (CanonicalJson) element;
                keys.put(
                        operator.text("name"),
                        PublicKey.ofBase64(operator.text("key")).orElseThrow());
            }
        }
        return new GovernanceOperatorSet(keys, (int) value.whole("threshold"));
    }

    static void approved(EntryContext at, GovernanceStatement statement) {
        unless(
                operators(at.state()).approve(statement, at.chain()),
                RefusalReason.APPROVALS,
                () -> "not signed by enough operators, or by somebody else");
    }

    static void validKey(String pub) {
        unless(
                PublicKey.ofBase64(pub).isPresent(),
                RefusalReason.FIELD,
                () -> pub + " is no Ed25519 key of full order");
    }

    static void join(EntryContext at, NewPartyStatement party) {
        at.fresh("party." + party.party());
        validKey(party.pub());
        approved(at, party);
        CanonicalJson value = CanonicalJson.EMPTY
                .with("kind", party.kind())
                .withText("name", party.name())
                .withText("nameCommit", party.nameCommit());
        at.state()
                .put(
                        "party." + party.party(),
                        party.prefixes().isEmpty() ? value : value.with("prefixes", party.prefixes()));
        at.state().put(key(party.party(), party.key()), keyValue(party.pub(), at.time()));
    }

    static void admit(EntryContext at, AdmitStatement admit) {
        at.fresh("party." + admit.party());
        validKey(admit.pub());
        AuthorisationRules.mayAuthorise(at, admit.auth());
        at.state()
                .put(
                        "party." + admit.party(),
                        CanonicalJson.EMPTY
                                .with("by", at.author())
                                .with("kind", "partner")
                                .with("nameCommit", admit.nameCommit()));
        at.state().put(key(admit.party(), admit.key()), keyValue(admit.pub(), at.time()));
    }

    /** Replaces name and prefixes of a party; its kind and its keys stay. */
    static void change(EntryContext at, PartyChangeStatement change) {
        String key = "party." + change.party();
        CanonicalJson before = at.known(key);
        unless(
                change.name().isPresent() || !before.text("kind").equals("brand"),
                RefusalReason.FIELD,
                () -> "a brand has a clear name");
        approved(at, change);
        inTurn(before, change.seq(), key);
        CanonicalJson value = before.without("name")
                .without("nameCommit")
                .without("prefixes")
                .withText("name", change.name())
                .withText("nameCommit", change.nameCommit())
                .with("seq", change.seq());
        at.state().put(key, change.prefixes().isEmpty() ? value : value.with("prefixes", change.prefixes()));
    }

    static void change(EntryContext at, OperatorsChangeStatement change) {
        change.operators().forEach(o -> validKey(o.key()));
        approved(at, change);
        CanonicalJson before = at.known(OPERATORS);
        inTurn(before, change.seq(), OPERATORS);
        at.state()
                .put(
                        OPERATORS,
                        before.with("operators", change.list())
                                .with("seq", change.seq())
                                .with("threshold", change.threshold()));
    }

    /** Refuses a change whose number is not the next one, so that an approved change cannot be submitted again. */
    static void inTurn(CanonicalJson before, long seq, String key) {
        long next = before.optionalWhole("seq").orElse(0L) + 1;
        unless(
                seq == next,
                RefusalReason.STATE,
                () -> "the next change of " + key + " is number " + next + ", not " + seq);
    }

    static void addKey(EntryContext at, NewKeyStatement added) {
        boolean brand = at.known("party." + added.party()).text("kind").equals("brand");
        at.fresh(key(added.party(), added.key()));
        validKey(added.pub());
        approved(at, added);
        long from = brand ? at.time() + ChainLimits.BRAND_KEY_DELAY_MILLIS : at.time();
        at.state().put(key(added.party(), added.key()), keyValue(added.pub(), from));
    }

    static void revokeKey(EntryContext at, KeyRevocationStatement revocation) {
        String key = key(revocation.party(), revocation.key());
        CanonicalJson value = at.known(key);
        unless(revocation.since() <= at.time(), RefusalReason.FIELD, () -> "since lies after the block");
        approved(at, revocation);
        unless(value.get("revoked").isEmpty(), RefusalReason.STATE, () -> key + " is revoked already");
        at.state().put(key, value.with("revoked", at.time()).with("since", revocation.since()));
    }

    static void vetoKey(EntryContext at, KeyVetoStatement veto) {
        String key = key(at.author(), veto.key());
        CanonicalJson value = at.known(key);
        unless(
                value.get("revoked").isEmpty() && value.whole("from") > at.time(),
                RefusalReason.STATE,
                () -> key + " is active or revoked already");
        at.state().put(key, value.with("revoked", at.time()));
    }

    static void license(EntryContext at, CodeLicenceStatement licence) {
        at.fresh("licence." + licence.licence());
        CanonicalJson brand = at.known("party." + licence.brand());
        unless(brand.text("kind").equals("brand"), RefusalReason.FIELD, () -> "only brands have licences");
        approved(at, licence);
        at.state()
                .put(
                        "licence." + licence.licence(),
                        CanonicalJson.EMPTY
                                .with("brand", licence.brand())
                                .with("granted", licence.granted())
                                .with("issued", 0)
                                .with("until", licence.until()));
    }

    static String key(String party, String key) {
        return "key." + party + "." + key;
    }

    private static CanonicalJson keyValue(String pub, long from) {
        return CanonicalJson.EMPTY.with("from", from).with("pub", pub);
    }

    /** True if the key may sign at this time. */
    static boolean active(CanonicalJson key, long time) {
        return key.get("revoked").isEmpty()
                && key.whole("from") <= time
                && key.optionalWhole("until").orElse(Long.MAX_VALUE) >= time;
    }
}
