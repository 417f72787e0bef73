package com.jitrace.app.goods.catalogue;

import java.util.List;

/**
 * How a brand's pages look.
 *
 * @param colour of the band at the top
 * @param accent of the buttons for its links and vouchers
 * @param logo the hash of a picture, or ""
 */
public record BrandAppearance(BrandColour colour, BrandColour accent, String logo, List<ItemPageBlock> blocks) {
    public static final BrandAppearance PLAIN =
            new BrandAppearance(BrandColour.PLAIN, BrandColour.PLAIN, "", ItemPageBlock.inOrder(""));

    /** Nothing may outshine a warning: the page has plain colours, and only what helps to judge the item or to ask about it. */
    public BrandAppearance besideWarning() {
        return new BrandAppearance(
                BrandColour.PLAIN,
                BrandColour.PLAIN,
                logo,
                List.of(ItemPageBlock.PICTURES, ItemPageBlock.SIGNS, ItemPageBlock.STORY));
    }

    /** With what a form says; a malformed colour stays as it is. */
    public BrandAppearance with(String band, String buttons, String order) {
        return new BrandAppearance(
                BrandColour.read(band).orElse(colour),
                BrandColour.read(buttons).orElse(accent),
                logo,
                order.isEmpty() ? blocks : ItemPageBlock.inOrder(order));
    }
}
