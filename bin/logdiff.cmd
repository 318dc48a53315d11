@echo off
rem Starts logdiff on Windows, from the unpacked archive.
rem
rem   LOGDIFF_OPTS  options for the JVM, separated by blanks
rem   JAVA_HOME     a Java 25 or newer; else the java on PATH is taken
setlocal
set "java=java.exe"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
set "jar=%~dp0..\lib\logdiff-cli.jar"
if exist "%jar%" goto installed
echo logdiff: lib\logdiff-cli.jar is missing. Unpack the archive again, and run its bin\logdiff.cmd. 1>&2
exit /b 2

:installed
rem The options are explained in bin/logdiff.
set options=--sun-misc-unsafe-memory-access=allow -XX:MaxRAMPercentage=50 -XX:MaxDirectMemorySize=1024g -XX:-UsePerfData -XX:-CreateCoredumpOnCrash "-XX:ErrorFile=%TEMP%\logdiff-hs_err.log"
if "%~1"=="watch" set options=%options% -XX:MaxRAMPercentage=20 -XX:MinRAMPercentage=20 -XX:ErgoHeapSizeLimit=1g
rem A JVM that is too old or cannot start exits with 1, which would say that an error was found.
"%java%" %options% %LOGDIFF_OPTS% -jar "%jar%" --version >nul
if "%errorlevel%"=="0" goto run
echo logdiff: needs Java 25 or newer, and that does not start. Install one, or check JAVA_HOME and LOGDIFF_OPTS. 1>&2
exit /b 2

:run
"%java%" %options% %LOGDIFF_OPTS% -jar "%jar%" %*
exit /b %errorlevel%
