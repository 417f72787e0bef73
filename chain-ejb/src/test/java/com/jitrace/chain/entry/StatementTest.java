package com.jitrace.chain.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatementTest {
    private static final String ID = "0123456789abcdef0123456789abcdef";
    private static final String HASH = ID + ID;
    private static final String PUB = "A".repeat(43) + "=";
    private static final String SIG = "A".repeat(86) + "==";
    private static final EventGoods GOODS = EventGoods.items("7F3KQ", IndexRanges.ofIndices(0, 1, 2, 9));
    private static final EventDetails DETAILS = EventDetails.none()
            .withAuth(ID)
            .withAt(5)
            .withDoc(HASH)
            .withPlace(new EventPlace("FR", "FR-IDF", Optional.of(HASH)));

    private static final String OTHER = "f" + ID.substring(1);
    private static final String OTHER_PUB = "B" + PUB.substring(1);
    private static final AssemblyStatement.Parts PARTS = new AssemblyStatement.Parts(
            ((EventGoods.Loose) GOODS).items(), List.of(new AssemblyStatement.Quantity(ID, 7)));
    private static final EquivocationStatement.Exhibit NOTE =
            new EquivocationStatement.Exhibit("other note\n", Optional.empty());
    private static final EquivocationStatement.Exhibit BLOCK = new EquivocationStatement.Exhibit(
            "note\n", Optional.of(new EquivocationStatement.BlockLeaf("{}", 4, HASH + HASH)));

    static List<Statement> oneOfEach() {
        List<OperatorApproval> approvals = List.of(new OperatorApproval("op1", SIG), new OperatorApproval("op2", SIG));
        return List.of(
                NewPartyStatement.brand(ID, "Château É", List.of("950600"), ID, PUB)
                        .withApprovals(approvals),
                NewPartyStatement.partner(ID, HASH, ID, PUB),
                new NewKeyStatement(approvals, ID, ID, PUB),
                new KeyRevocationStatement(approvals, ID, ID, 7),
                new KeyVetoStatement(ID),
                new OwnKeyChangeStatement(ID, Optional.of(PUB), 1, false),
                new OwnKeyChangeStatement(ID, Optional.empty(), 2, true),
                new CountersignStatement(ID, 7, SIG),
                new CodeLicenceStatement(approvals, ID, ID, 1000, 5),
                new ProductStatement(ID, Optional.of(HASH), Optional.of(HASH), HASH),
                new ProductStatement(ID, Optional.empty(), Optional.empty(), HASH),
                new LotStatement(ID, ID, Optional.of(HASH)),
                new AuthoriseStatement(
                        ID,
                        ID,
                        List.of("*"),
                        List.of("FR", "IT-25"),
                        List.of(AuthorisableAct.RECEIVE, AuthorisableAct.SELL),
                        1,
                        2,
                        Optional.of(ID)),
                new RevokeAuthorisationStatement(ID),
                new AdmitStatement(ID, HASH, ID, PUB, Optional.of(ID)),
                new DocumentCommitmentStatement(HASH),
                new AssignLotStatement(GOODS, ID, EventDetails.none()),
                new ShipStatement(GOODS, ID, Optional.of(OTHER), EventDetails.none()),
                new IssueCodesStatement("7F3KQ", ID, 10_000_000, ID, ID, HASH),
                new ReleaseStatement(GOODS, Optional.of(ID), EventDetails.none()),
                new ShipStatement(GOODS, ID, DETAILS),
                new ReceiveStatement(GOODS, DETAILS),
                new SellStatement(GOODS, DETAILS),
                new ReturnStatement(GOODS, DETAILS),
                new CancelStatement(GOODS, EventDetails.none()),
                new ObserveStatement(GOODS, "inspection", DETAILS),
                new OwnerClaimStatement(new ItemReference("7F3KQ", 12), Optional.of(ID), PUB, SIG),
                new OwnerTransferStatement(
                        new ItemReference("7F3KQ", 0),
                        PUB,
                        new OwnerTransferStatement.Offer(PUB, 7, SIG),
                        new OwnerTransferStatement.Accept(SIG, SIG)),
                new OwnerSignedStatement(OwnerSignedStatement.Kind.STOLEN, new ItemReference("7F3KQ", 1), SIG),
                new OwnerSignedStatement(OwnerSignedStatement.Kind.FOUND, new ItemReference("7F3KQ", 1), SIG),
                new OwnerSignedStatement(OwnerSignedStatement.Kind.WITHDRAW, new ItemReference("7F3KQ", 1), SIG),
                new OwnerSignedStatement(OwnerSignedStatement.Kind.RENOUNCE, new ItemReference("7F3KQ", 1), SIG),
                new OwnerSignedStatement(OwnerSignedStatement.Kind.VETO, new ItemReference("7F3KQ", 1), SIG),
                new OwnerKeyRecoveryNoticeStatement(new ItemReference("7F3KQ", 1), PUB, Optional.of(HASH)),
                new OwnerRecoveryStatement(new ItemReference("7F3KQ", 1), PUB, SIG),
                new DisputeStatement(DisputeStatement.Kind.DISPUTE, new ItemReference("7F3KQ", 1)),
                new DisputeStatement(DisputeStatement.Kind.UPHOLD, new ItemReference("7F3KQ", 1)),
                new DisputeStatement(DisputeStatement.Kind.VOID, new ItemReference("7F3KQ", 1)),
                new CommissionStatement(GOODS, Optional.of(ID), DETAILS),
                new DestroyStatement(GOODS, DETAILS),
                new ShipStatement(EventGoods.unit(ID), ID, DETAILS),
                new ObserveStatement(EventGoods.unit(ID), "inspection", DETAILS),
                new CorrectStatement(GOODS, new ChainEntryReference(HASH, 0), DETAILS),
                new PackGoodsStatement(
                        ID, new PackingStatement.Contents(((EventGoods.Loose) GOODS).items(), List.of(OTHER)), DETAILS),
                new UnpackStatement(ID, PackingStatement.Contents.of(OTHER), DETAILS),
                new AssembleStatement(new ItemReference("7F3KQ", 99), PARTS, DETAILS),
                new DisassembleStatement(new ItemReference("7F3KQ", 99), PARTS, DETAILS),
                new CountedPartsStatement(ID, CountedPartsStatement.Flow.IN, 5, Optional.empty(), DETAILS),
                new CountedPartsStatement(
                        ID, CountedPartsStatement.Flow.OVER, ChainLimits.NUMBER_MAX, Optional.of(OTHER), DETAILS),
                new PartyChangeStatement(approvals, ID, 1, Optional.of("É"), Optional.empty(), List.of("950600")),
                new OperatorsChangeStatement(
                        approvals,
                        List.of(
                                new OperatorsChangeStatement.Operator("a", PUB),
                                new OperatorsChangeStatement.Operator("b", OTHER_PUB)),
                        1,
                        2),
                new ValidatorChangeStatement(approvals, Optional.of("v2+01234567+AQ=="), Optional.empty(), 1),
                new ValidatorChangeStatement(approvals, Optional.empty(), Optional.of("v1"), 2),
                new EquivocationStatement("v1", new EquivocationStatement.Exhibit("note\n", Optional.empty()), NOTE),
                new EquivocationStatement("v1", BLOCK, BLOCK),
                new RecallStatement(new RecallScope.OfUnit(ID), Optional.empty(), Optional.empty()),
                new RecallStatement(new RecallScope.OfLot(ID), Optional.of("glass"), Optional.of(HASH)),
                new LiftRecallStatement(
                        new RecallScope.OfItems(((EventGoods.Loose) GOODS).items()),
                        Optional.empty(),
                        Optional.empty()));
    }

    @ParameterizedTest
    @MethodSource("oneOfEach")
    void aStatementIsReadBackFromItsLeaf(Statement statement) {
        LogEntry entry = new LogEntry(ID, 3, statement);
        assertThat(LogEntry.parse(entry.leaf())).isEqualTo(entry);
    }

    @ParameterizedTest
    @MethodSource("oneOfEach")
    void aFieldNobodyKnowsIsRefused(Statement statement) {
        assertThatExceptionOfType(MalformedStatementException.class)
                .isThrownBy(
                        () -> Statement.parse(statement.type(), statement.body().with("zzz", 1)))
                .withMessageContaining("zzz");
    }

    @Test
    void aTypeNobodyKnowsIsRefused() {
        assertThatExceptionOfType(MalformedStatementException.class)
                .isThrownBy(() -> Statement.parse("teleport", CanonicalJson.EMPTY))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(RefusalReason.NON_CANONICAL))
                .withMessage("unknown type teleport");
    }

    @Test
    void everyTypeHasAnExample() {
        assertThat(oneOfEach().stream().map(Statement::type).distinct())
                .hasSize(Statement.types().size());
    }

    @Test
    void whatOperatorsAndOwnersSignIsWrittenLikeThis() {
        assertThat(new CodeLicenceStatement(List.of(new OperatorApproval("op1", SIG)), ID, ID, 5, 9).approved(HASH))
                .hasToString(
                        "{\"brand\":\"%s\",\"chain\":\"%s\",\"granted\":5,\"licence\":\"%s\",\"t\":\"licence\",\"until\":9}"
                                .formatted(ID, HASH, ID));
        ItemReference item = new ItemReference("7F3KQ", 12);
        assertThat(OwnerSignedStatement.signed(HASH, OwnerSignedStatement.Kind.STOLEN, item, 3))
                .asString()
                .isEqualTo("{\"act\":\"stolen\",\"chain\":\"%s\",\"item\":\"7F3KQ/12\",\"q\":3}".formatted(HASH));
        assertThat(OwnerRecoveryStatement.signed(HASH, item, PUB, 3))
                .asString()
                .isEqualTo("{\"act\":\"recover\",\"chain\":\"%s\",\"item\":\"7F3KQ/12\",\"k\":\"%s\",\"q\":3}"
                        .formatted(HASH, PUB));
    }

    @Test
    void aUnitIsNoItem() {
        EventGoods unit = EventGoods.unit(ID);
        EventDetails place = DETAILS;
        for (Executable act : List.<Executable>of(
                () -> new ReleaseStatement(unit, Optional.empty(), place),
                () -> new CommissionStatement(unit, Optional.empty(), place),
                () -> new SellStatement(unit, place),
                () -> new ReturnStatement(unit, place),
                () -> new CancelStatement(unit, place),
                () -> new DestroyStatement(unit, place))) {
            assertThatExceptionOfType(MalformedStatementException.class)
                    .isThrownBy(act::execute)
                    .withMessageContaining("unit");
        }
        assertMalformed("ship", CanonicalJson.EMPTY.with("to", ID));
        assertMalformed("ship", new ShipStatement(GOODS, ID, DETAILS).body().with("unit", ID));
    }

    private static void assertMalformed(String type, CanonicalJson body) {
        assertThatExceptionOfType(MalformedStatementException.class).isThrownBy(() -> Statement.parse(type, body));
    }

    @Test
    void whatSaysNothingOrTwoThingsIsRefused() {
        CanonicalJson empty = CanonicalJson.EMPTY;
        assertMalformed("pack", empty.with("unit", ID));
        assertMalformed("pack", empty.with("unit", ID).with("units", List.of(ID)));
        assertMalformed("unpack", empty.with("unit", ID).with("units", List.of()));
        assertMalformed("assemble", empty.with("item", "7F3KQ/1"));
        assertMalformed("stock", empty.with("flow", "in").with("lot", ID).with("qty", 0));
        assertMalformed("stock", empty.with("flow", "up").with("lot", ID).with("qty", 1));
        assertMalformed(
                "stock", empty.with("flow", "in").with("lot", ID).with("qty", 1).with("to", ID));
        assertMalformed("stock", empty.with("flow", "over").with("lot", ID).with("qty", 1));
        assertMalformed(
                "correct",
                new CorrectStatement(GOODS, new ChainEntryReference(HASH, 0), DETAILS)
                        .body()
                        .with("entry", HASH + ":01"));
        CanonicalJson approvals = GovernanceStatement.under(List.of());
        assertMalformed("validators", approvals.with("seq", 1));
        assertMalformed("validators", approvals.with("seq", 1).with("add", "a").with("remove", "b"));
        assertMalformed("validators", approvals.with("seq", 0).with("add", "a"));
    }

    @Test
    void anEntryTouchesWhatItNames() {
        assertThat(new ShipStatement(GOODS, ID, DETAILS).touches()).isEqualTo(4);
        assertThat(new ShipStatement(EventGoods.unit(ID), ID, DETAILS).touches())
                .isEqualTo(1);
        assertThat(new PackGoodsStatement(
                                ID,
                                new PackingStatement.Contents(((EventGoods.Loose) GOODS).items(), List.of(OTHER)),
                                DETAILS)
                        .touches())
                .isEqualTo(6);
        assertThat(new AssembleStatement(new ItemReference("7F3KQ", 99), PARTS, DETAILS).touches())
                .isEqualTo(6);
        assertThat(new LiftRecallStatement(
                                new RecallScope.OfItems(((EventGoods.Loose) GOODS).items()),
                                Optional.empty(),
                                Optional.empty())
                        .touches())
                .isEqualTo(4);
        assertThat(new OwnerSignedStatement(OwnerSignedStatement.Kind.VETO, new ItemReference("7F3KQ", 1), SIG)
                        .touches())
                .isEqualTo(1);
        assertThat(new RevokeAuthorisationStatement(ID).touches()).isZero();
    }

    @Test
    void rangesHaveOneWrittenForm() {
        assertThat(IndexRanges.parse("0-2,9"))
                .isEqualTo(IndexRanges.ofIndices(9, 2, 1, 0, 1))
                .hasToString("0-2,9");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "1,2", "2,1", "1-1", "5-3", "01", "1-", "-1", "1,,3", "1,3,", "0-5,5", "67108864", "+1"})
    void otherRangesAreNotCanonical(String text) {
        assertThatExceptionOfType(MalformedStatementException.class).isThrownBy(() -> IndexRanges.parse(text));
    }

    @Test
    void moreThan4096RangesOr100000ItemsAreBeyondTheLimit() {
        StringBuilder many = new StringBuilder("0");
        for (int i = 1; i <= ChainLimits.ENTRY_RANGES_MAX; i++) {
            many.append(',').append(i * 2);
        }
        assertThatExceptionOfType(MalformedStatementException.class)
                .isThrownBy(() -> IndexRanges.parse(many.toString()))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(RefusalReason.LIMIT));
        assertThatExceptionOfType(MalformedStatementException.class)
                .isThrownBy(() -> EventGoods.items("7F3KQ", IndexRanges.of(0, ChainLimits.ENTRY_ITEMS_MAX)))
                .satisfies(e -> assertThat(e.reason()).isEqualTo(RefusalReason.LIMIT));
    }
}
