package com.jitrace.app.goods.catalogue;

import java.util.List;

/**
 * How a brand's pages look.
 *
 * @param colour of the band at the top
 * @param accent of the buttons for its links and vouchers
 * @param logo the hash of a picture, or ""
 */
public record BrandLook(BrandColour colour, BrandColour accent, String logo, List<PageBlock> blocks) {
    public static final BrandLook PLAIN =
            new BrandLook(BrandColour.PLAIN, BrandColour.PLAIN, "", PageBlock.inOrder(""));

    /** Nothing may outshine a warning: the page has plain colours, and only what helps to judge the item or to ask about it. */
    public BrandLook besideWarning() {
        return new BrandLook(
                BrandColour.PLAIN,
                BrandColour.PLAIN,
                logo,
                List.of(PageBlock.PICTURES, PageBlock.SIGNS, PageBlock.STORY, PageBlock.SHOPS));
    }

    /** With what a form says; a malformed colour stays as it is. */
    public BrandLook with(String band, String buttons, String order) {
        return new BrandLook(
                BrandColour.read(band).orElse(colour),
                BrandColour.read(buttons).orElse(accent),
                logo,
                order.isEmpty() ? blocks : PageBlock.inOrder(order));
    }
}
