package com.jitrace.spi.packfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackFileWriterTest {
    private static final PackFile EVERYTHING = TestItem.file("""
            `name`:{``:`茶`,`en`:`\\`Tea\\` \\\\ </script>`},
            `fields`:[
            {`id`:`a`,`of`:`product`,`type`:`text`,`length`:4,`pattern`:`[0-9]+`,`label`:`A`,`help`:{`zh-CN`:`说明`},`required`:true},
            {`id`:`b`,`of`:`lot`,`type`:`number`,`range`:[-0.50,1e3],`decimals`:2,`unit`:`kg`,`unitCode`:`KGM`,`label`:`B`,`closed`:true},
            {`id`:`c`,`of`:`setting`,`type`:`whole-number`,`label`:`C`},
            {`id`:`d`,`of`:`lot`,`type`:`day`,`range`:[`2000-01-01`,`2099-12-31`],`label`:`D`},
            {`id`:`e`,`of`:`lot`,`type`:`choice`,`choices`:[1,{`value`:`two`,`label`:{`de`:`Zwei`}}],`label`:`E`}],
            `files`:[{`id`:`lab`,`label`:`Lab`,`closed`:true}],
            `steps`:[{`id`:`ship`,`fields`:[{`id`:`day`,`type`:`day`,`label`:`Day`}]},
            {`id`:`taste`,`label`:`Tasting`,`afterSale`:true,`closed`:true,`fields`:[{`id`:`score`,`type`:`number`,`label`:`S`,`min`:1,`max`:9.5}]}],
            `rules`:[{`id`:`r`,`at`:[`verdict`],`when`:[[`lot.e`,`is`,[1,`two`]],[`lot.d`,`below`,{`fact`:`item.today`}]],
            `effect`:`note`,`text`:`It's {0}`,`arguments`:[`lot.d`]}]""");

    @Test
    void whatIsWrittenIsReadAsTheSame() throws IOException {
        assertThat(PackFileValidator.faults(EVERYTHING, PackFileValidator.Author.JAR))
                .isEmpty();
        for (PackFile file : List.of(EVERYTHING, TestItem.pumps(), PackFile.EMPTY)) {
            assertThat(PackFileReader.readTrusted(PackFileWriter.write(file))).isEqualTo(file);
        }
    }

    @Test
    void eachElementHasALineWithoutItsDefaults() throws IOException {
        assertThat(PackFileWriter.write(TestItem.pumps()).lines())
                .contains(
                        " {\"id\":\"test-bar\",\"of\":\"product\",\"type\":\"number\",\"label\":\"Test pressure\",\"unit\":\"bar\"},");
    }
}
