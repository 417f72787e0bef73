package com.jitrace.chain.entry;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A statement on the chain. {@link #type} and {@link #body} define its bytes (docs/spec/entries.md). The records check the form of their values in
 * the constructor and throw {@link MalformedStatementException}.
 */
public sealed interface Statement
        permits GovernanceStatement,
                PartyMasterDataStatement,
                GoodsEventStatement,
                RecallOrLiftStatement,
                OwnershipStatement,
                EquivocationStatement {
    /** Field {@code t} of the entry. */
    String type();

    /** Field {@code body} of the entry. */
    CanonicalJson body();

    /** How many items, units and stocks the statement writes; {@link ChainLimits#BLOCK_TOUCHES_MAX} limits the sum per block. */
    default long touches() {
        return 0;
    }

    /** Reads a body; throws {@link MalformedStatementException} for an unknown type and for a body that does not match the type. */
    static Statement parse(String type, CanonicalJson body) {
        Function<JsonFieldReader, Statement> reader = Readers.BY_TYPE.get(type);
        if (reader == null) {
            throw MalformedStatementException.form(
                    "unknown type " + (type.length() > 40 ? type.substring(0, 40) : type));
        }
        JsonFieldReader fields = new JsonFieldReader(body);
        Statement statement = reader.apply(fields);
        fields.end();
        return statement;
    }

    /** The names of all entry types. */
    static Set<String> types() {
        return Readers.BY_TYPE.keySet();
    }

    /** The reader of each entry type. */
    final class Readers {
        private static final Map<String, Function<JsonFieldReader, Statement>> BY_TYPE = Map.ofEntries(
                Map.entry(NewPartyStatement.TYPE, NewPartyStatement::read),
                Map.entry(PartyChangeStatement.TYPE, PartyChangeStatement::read),
                Map.entry(OperatorsChangeStatement.TYPE, OperatorsChangeStatement::read),
                Map.entry(ValidatorChangeStatement.TYPE, ValidatorChangeStatement::read),
                Map.entry(EquivocationStatement.TYPE, EquivocationStatement::read),
                Map.entry(NewKeyStatement.TYPE, NewKeyStatement::read),
                Map.entry(KeyRevocationStatement.TYPE, KeyRevocationStatement::read),
                Map.entry(KeyVetoStatement.TYPE, KeyVetoStatement::read),
                Map.entry(OwnKeyChangeStatement.TYPE, f -> OwnKeyChangeStatement.read(f, false)),
                Map.entry(OwnKeyChangeStatement.LOST_TYPE, f -> OwnKeyChangeStatement.read(f, true)),
                Map.entry(CountersignStatement.TYPE, CountersignStatement::read),
                Map.entry(CodeLicenceStatement.TYPE, CodeLicenceStatement::read),
                Map.entry(ProductStatement.TYPE, ProductStatement::read),
                Map.entry(LotStatement.TYPE, LotStatement::read),
                Map.entry(AuthoriseStatement.TYPE, AuthoriseStatement::read),
                Map.entry(RevokeAuthorisationStatement.TYPE, RevokeAuthorisationStatement::read),
                Map.entry(AdmitStatement.TYPE, AdmitStatement::read),
                Map.entry(DocumentCommitmentStatement.TYPE, DocumentCommitmentStatement::read),
                Map.entry(AssignLotStatement.TYPE, AssignLotStatement::read),
                Map.entry(IssueCodesStatement.TYPE, IssueCodesStatement::read),
                Map.entry(ReleaseStatement.TYPE, ReleaseStatement::read),
                Map.entry(ShipStatement.TYPE, ShipStatement::read),
                Map.entry(ReceiveStatement.TYPE, ReceiveStatement::read),
                Map.entry(SellStatement.TYPE, SellStatement::read),
                Map.entry(ReturnStatement.TYPE, ReturnStatement::read),
                Map.entry(CancelStatement.TYPE, CancelStatement::read),
                Map.entry(ObserveStatement.TYPE, ObserveStatement::read),
                Map.entry(CommissionStatement.TYPE, CommissionStatement::read),
                Map.entry(DestroyStatement.TYPE, DestroyStatement::read),
                Map.entry(CorrectStatement.TYPE, CorrectStatement::read),
                Map.entry(PackGoodsStatement.TYPE, PackGoodsStatement::read),
                Map.entry(UnpackStatement.TYPE, UnpackStatement::read),
                Map.entry(AssembleStatement.TYPE, AssembleStatement::read),
                Map.entry(DisassembleStatement.TYPE, DisassembleStatement::read),
                Map.entry(CountedPartsStatement.TYPE, CountedPartsStatement::read),
                Map.entry(OwnerClaimStatement.TYPE, OwnerClaimStatement::read),
                Map.entry(OwnerTransferStatement.TYPE, OwnerTransferStatement::read),
                word(OwnerSignedStatement.Kind.STOLEN),
                word(OwnerSignedStatement.Kind.FOUND),
                word(OwnerSignedStatement.Kind.WITHDRAW),
                word(OwnerSignedStatement.Kind.RENOUNCE),
                word(OwnerSignedStatement.Kind.VETO),
                Map.entry(OwnerKeyRecoveryNoticeStatement.TYPE, OwnerKeyRecoveryNoticeStatement::read),
                Map.entry(OwnerRecoveryStatement.TYPE, OwnerRecoveryStatement::read),
                Map.entry(
                        DisputeStatement.Kind.DISPUTE.written(),
                        f -> DisputeStatement.read(DisputeStatement.Kind.DISPUTE, f)),
                Map.entry(
                        DisputeStatement.Kind.UPHOLD.written(),
                        f -> DisputeStatement.read(DisputeStatement.Kind.UPHOLD, f)),
                Map.entry(
                        DisputeStatement.Kind.VOID.written(),
                        f -> DisputeStatement.read(DisputeStatement.Kind.VOID, f)),
                Map.entry(RecallStatement.TYPE, RecallStatement::read),
                Map.entry(LiftRecallStatement.TYPE, LiftRecallStatement::read));

        private static Map.Entry<String, Function<JsonFieldReader, Statement>> word(OwnerSignedStatement.Kind kind) {
            return Map.entry(kind.written(), fields -> OwnerSignedStatement.read(kind, fields));
        }

        private Readers() {}
    }
}
