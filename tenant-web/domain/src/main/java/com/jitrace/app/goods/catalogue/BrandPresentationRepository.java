package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads and writes the tables {@code brand_colour} and {@code brand_words} in the open database. */
@Dependent
public class BrandPresentationRepository {

    private final Session session;

    @Inject
    BrandPresentationRepository(Session session) {
        this.session = session;
    }

    BrandAppearance readLook() {
        return Sql.of("SELECT colour, IF(accent = '', colour, accent) AS accent, logo, blocks FROM brand_colour")
                .list(
                        session,
                        row -> new BrandAppearance(
                                new BrandColour(row.getString("colour")),
                                new BrandColour(row.getString("accent")),
                                row.getString("logo"),
                                ItemPageBlock.inOrder(row.getString("blocks"))))
                .stream()
                .findFirst()
                .orElse(BrandAppearance.PLAIN);
    }

    BrandTextEntity merge(BrandTextEntity brandWords) {
        return session.merge(brandWords);
    }

    void storeLogo(String picture) {
        Sql.of(
                        "INSERT INTO brand_colour (id, colour, logo) VALUES (1, ?, ?) ON DUPLICATE KEY UPDATE logo = VALUES(logo)",
                        BrandColour.PLAIN.hex(),
                        picture)
                .execute(session);
    }

    void storeLook(BrandAppearance look) {
        Sql.of(
                        "INSERT INTO brand_colour (id, colour, accent, blocks) VALUES (1, ?, ?, ?) ON DUPLICATE KEY UPDATE colour = VALUES(colour), accent = VALUES(accent), blocks = VALUES(blocks)",
                        look.colour().hex(),
                        look.accent().hex(),
                        look.blocks().stream().map(ItemPageBlock::name).collect(Collectors.joining(",")))
                .execute(session);
    }

    boolean hidesTerritories() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM brand_colour WHERE territory_hidden)")
                        .number(session)
                > 0;
    }

    void setTerritoryHidden(boolean hidden) {
        Sql.of(
                        "INSERT INTO brand_colour (id, colour, territory_hidden) VALUES (1, ?, ?) ON DUPLICATE KEY UPDATE territory_hidden = VALUES(territory_hidden)",
                        BrandColour.PLAIN.hex(),
                        hidden)
                .execute(session);
    }

    List<BrandTextEntity> allWords() {
        return session.createQuery("from BrandTextEntity w", BrandTextEntity.class)
                .list();
    }
}
