package com.jitrace.app.label;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/** Figures as a printer's black dots, for what its own fonts cannot print. */
record LabelBitmap(int bytesPerRow, int rows, String hex) {
    /** Above the middle, so that thin strokes and coloured logos stay visible. */
    private static final int GREY_PRINTED_MAX = 165;

    static LabelBitmap of(
            List<LabelElement> figures, LabelElement.Box area, PrinterResolution resolution, LabelTypesetter typesetter)
            throws IOException {
        int bytesPerRow = Math.ceilDiv(resolution.dots(area.width()), Byte.SIZE);
        BufferedImage image = new BufferedImage(
                bytesPerRow * Byte.SIZE, resolution.dots(area.height()), BufferedImage.TYPE_BYTE_GRAY);
        Graphics2D ink = image.createGraphics();
        ink.setColor(Color.WHITE);
        ink.fillRect(0, 0, image.getWidth(), image.getHeight());
        ink.setColor(Color.BLACK);
        ink.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        ink.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        ink.scale(1 / resolution.millimetres(1), 1 / resolution.millimetres(1));
        ink.translate(-area.x(), -area.y());
        for (LabelElement figure : figures) {
            draw(ink, figure, typesetter);
        }
        ink.dispose();
        byte[] dots = new byte[bytesPerRow * image.getHeight()];
        for (int dot = 0; dot < dots.length * Byte.SIZE; dot++) {
            if (image.getRaster().getDataBuffer().getElem(dot) <= GREY_PRINTED_MAX) {
                dots[dot / Byte.SIZE] |= (byte) (0x80 >> (dot % Byte.SIZE));
            }
        }
        return new LabelBitmap(
                bytesPerRow, image.getHeight(), HexFormat.of().withUpperCase().formatHex(dots));
    }

    private static void draw(Graphics2D ink, LabelElement figure, LabelTypesetter typesetter) throws IOException {
        switch (figure) {
            case LabelElement.Text text ->
                ink.fill(AffineTransform.getTranslateInstance(text.x(), text.baseline())
                        .createTransformedShape(typesetter.outline(text)));
            case LabelElement.Box box -> ink.fill(new Rectangle2D.Double(box.x(), box.y(), box.width(), box.height()));
            case LabelElement.Image image -> {
                double scale = image.width() / image.logo().pixels().getWidth();
                ink.drawImage(
                        image.logo().pixels(), new AffineTransform(scale, 0, 0, scale, image.x(), image.y()), null);
            }
            case LabelElement.Symbol symbol ->
                throw new IllegalArgumentException("a symbol needs exact dots: " + symbol);
        }
    }

    int bytes() {
        return bytesPerRow * rows;
    }
}
