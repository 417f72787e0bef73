package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The acts that a kind of partner needs for its everyday work, its mistakes and its returns. */
public enum AuthorisationPreset {
    DISTRIBUTOR(
            "distributor|wholesaler?|dealer|(gross)?handler|distributeur|grossiste|distribuidor|mayorista|经销商|代理商|批发商",
            "correct observe pack receive return sell ship unpack"),
    SHOP("shop|store|retailer|laden|magasin|tienda|门店|零售商", "correct observe receive return sell ship unpack"),
    /** Moves no goods. The authorisation says for how long it gets print orders. */
    PRINTER("printer|printshop|druckerei|imprimeur|imprenta|印刷厂|印刷方", "observe"),
    /** Holds no goods on the record. It adds positions to the transports that name it. */
    FORWARDER("forwarder|carrier|spedition|spediteur|transporteur|transportista|承运商|货代", "observe"),
    SUPPLIER("supplier|lieferant|fournisseur|proveedor|供应商", "commission correct observe pack receive ship unpack"),
    /** A supplier that builds the parts of others into its own. */
    ASSEMBLER(
            "assembler|montagebetrieb|assembleur|ensamblador|组装厂",
            "assemble commission correct destroy disassemble observe pack receive ship unpack"),
    PARTS_DISTRIBUTOR("parts_?distributor|teilehandler|零件经销商", "correct observe pack receive ship unpack"),
    CONTRACT_MANUFACTURER(
            "contract_?(manufacturer|packer)|lohn(hersteller|fertiger)|faconnier|maquilador|代工厂",
            "assemble cancel commission correct destroy disassemble observe pack receive release ship unpack"),
    /** Holds spare parts. Its repairs are recorded in the brand's name, because the chain lets only the brand work on a sold item. */
    WORKSHOP("workshop|werkstatt|atelier|taller|维修点", "correct observe receive ship unpack");

    private final String words;
    private final String acts;

    AuthorisationPreset(String words, String acts) {
        this.words = words;
        this.acts = acts;
    }

    /** By a word for it. */
    public static Optional<AuthorisationPreset> named(String word) {
        return Stream.of(values())
                .filter(one -> SpellingNormaliser.fold(word).matches(one.words))
                .findFirst();
    }

    /** As entries write them. */
    public List<String> acts() {
        return List.of(acts.split(" ", -1));
    }

    /** The act without which such a partner would be of no use. */
    AuthorisableAct essentialAct() {
        return switch (this) {
            case CONTRACT_MANUFACTURER -> AuthorisableAct.RELEASE;
            case ASSEMBLER -> AuthorisableAct.ASSEMBLE;
            case DISTRIBUTOR, SHOP, PARTS_DISTRIBUTOR, WORKSHOP -> AuthorisableAct.RECEIVE;
            case SUPPLIER -> AuthorisableAct.COMMISSION;
            case PRINTER, FORWARDER -> AuthorisableAct.OBSERVE;
        };
    }

    /** Those of its first account. */
    public Set<Role> roles() {
        return switch (this) {
            case DISTRIBUTOR, SHOP, PRINTER, FORWARDER, PARTS_DISTRIBUTOR, WORKSHOP -> Set.of(Role.DISTRIBUTOR);
            case SUPPLIER -> Set.of(Role.SUPPLIER);
            case ASSEMBLER, CONTRACT_MANUFACTURER -> Set.of(Role.DISTRIBUTOR, Role.SUPPLIER);
        };
    }
}
